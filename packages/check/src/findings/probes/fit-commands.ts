import { findProbedNode } from "../../harness/launch/resolve-deployment.ts";
import { isLocalHost } from "../../harness/scripts/target-host.ts";
import type { CheckContract } from "../../model/check-report.ts";
import type { DeclaredNode } from "../../model/deployment/declared-node.ts";
import type { Deployment } from "../../model/deployment/deployment.ts";
import type { ParsedProbe } from "../../model/deployment/read-probe.ts";
import type { Linted } from "../../model/file-kind.ts";
import type { Finding } from "../../model/finding.ts";
import { buildTimeout, capTimeout } from "./command-timeout.ts";
import { buildQuery, contractFilters } from "./correct-check.ts";
import { hasBlank, type LncliVerb, listLncliFlags } from "./lncli-flags.ts";
import type { ProbeResults } from "./probe-results.ts";

/** Matches the commands in the rules' advice, which suit a node with lnd's defaults. */
const advisedCommand = /timeout 4 lncli (state|getinfo)( \| grep -q SERVER_ACTIVE| >\/dev\/null)?/;

/** Returns the node whose options a container's probes have to match. Helm values have only some options. */
export function findQueriedNode(
  container: string,
  { nodes = [] }: Deployment,
): DeclaredNode | undefined {
  const launched = nodes.filter(({ launch }) => launch !== undefined);
  return findProbedNode(container, launched) ?? nodes.find(({ subject }) => subject === container);
}

/** Rewrites the command in each finding's advice, so that it reaches this node, meets the contract and ends within the probe's timeout. */
export function fitCommands(
  linted: Linted,
  deployment: Deployment,
  results: ReadonlyMap<ParsedProbe, ProbeResults>,
  contract: CheckContract,
): Linted {
  const fit = ({ edits, ...finding }: Finding): Finding => {
    const [advised, verb, filter = ""] = advisedCommand.exec(finding.advice) ?? [];
    if (advised === undefined) return { ...finding, ...(edits && { edits }) };
    const { node, probe } = findTarget(finding.subject, deployment, results);
    const gates = filter.includes("grep");
    const needsInfo = verb === "getinfo" || (gates && contract === "synced");
    const query = buildAdvisedQuery(probe, node, needsInfo ? "getinfo" : "state");
    const command = `${query}${gates ? contractFilters[contract] : filter}`;
    const replace = (text: string) => text.replace(advised, () => command);
    const isRepeated =
      finding.rule === "PROBE020" &&
      normalize(probe?.parsed.script?.text.text ?? "") === normalize(command);
    const advice = isRepeated
      ? "It checks for the right state, so correct what makes its request fail."
      : replace(finding.advice);
    // Only PROBE015's edit writes the advised command. The others change the user's own.
    const fitted =
      finding.rule !== "PROBE015"
        ? edits
        : hasBlank(command)
          ? undefined
          : edits?.map((edit) => ({ ...edit, text: replace(edit.text) }));
    return { ...finding, advice, ...(fitted && { edits: fitted }) };
  };
  return { ...linted, findings: linted.findings.map(fit) };
}

const normalize = (command: string) => command.replace(/\btimeout \S+|\s/g, "");

/** Finds the node and the probe behind a subject: a probe, a container, or a service that waits for one. */
function findTarget(
  subject: string,
  deployment: Deployment,
  results: ReadonlyMap<ParsedProbe, ProbeResults>,
) {
  for (const { name, probes } of deployment.containers) {
    const parsed = probes.find(({ probe }) => probe.name === subject);
    if (parsed !== undefined)
      return { node: findQueriedNode(name, deployment), probe: results.get(parsed) };
  }
  const waiting = deployment.project?.services.find(({ name }) => subject === `service ${name}`);
  const awaited = (waiting?.dependsOn ?? []).filter(({ until }) => until === "healthy");
  const node = [subject, ...awaited.map(({ service }) => `service ${service}`)]
    .map((name) => findQueriedNode(name, deployment))
    .find(Boolean);
  return { node, probe: undefined };
}

function buildAdvisedQuery(
  probe: ProbeResults | undefined,
  node: DeclaredNode | undefined,
  verb: LncliVerb,
): string {
  // A client that the image lacks cannot be recommended again.
  const own = probe?.missingPrograms.length === 0 ? buildQuery(probe, node, verb) : undefined;
  const isLocal = probe?.hosts.every(isLocalHost) ?? true;
  const query = own ?? ["lncli", ...(isLocal ? listLncliFlags(node, verb) : []), verb].join(" ");
  const line = query.replace(/\s*\\\r?\n\s*/g, " ");
  if (/\btimeout /.test(line)) return capTimeout(line, probe?.limitMs);
  const timeout = buildTimeout(probe?.limitMs);
  if (/^(?:curl|wget) /.test(line)) return probe?.parsed.isContainer ? `${timeout} ${line}` : line;
  return line.replace(/(?<=^|\s)(?=(?:[\w./-]*\/)?lncli\s)/, `${timeout} `);
}
