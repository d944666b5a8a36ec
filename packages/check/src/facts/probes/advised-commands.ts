import { findProbedNode } from "../../harness/launch/resolve-deployment.ts";
import { isLocalHost } from "../../harness/scripts/target-host.ts";
import type { CheckContract } from "../../model/check-report.ts";
import type { DeclaredNode } from "../../model/deployment/declared-node.ts";
import type { Deployment } from "../../model/deployment/deployment.ts";
import type { ParsedContainer } from "../../model/deployment/parsed-probe.ts";
import { fitTimeout } from "./command-timeout.ts";
import { buildQuery, chooseCondition, findExtraField } from "./correct-check.ts";
import { type LncliVerb, listLncliFlags } from "./lncli-flags.ts";
import type { ProbeResults } from "./probe-results.ts";

/** The commands that findings recommend, with the flags and timeout that the node needs. */
export interface AdvisedCommands {
  readonly getinfo: string;
  /** Passes on the nodes that should get traffic. */
  readonly ready: string;
  /** Passes whenever lnd responds. */
  readonly responds: string;
}

/** Builds the commands in the style of `probe`. Without `node`, they assume lnd's defaults. */
export function adviseCommands(
  contract: CheckContract,
  node?: DeclaredNode,
  probe?: ProbeResults,
): AdvisedCommands {
  const state = buildAdvisedQuery(probe, node, "state");
  const getinfo = buildAdvisedQuery(probe, node, "getinfo");
  const { verb, filter } = chooseCondition(contract, probe);
  const field = findExtraField(probe?.script?.text);
  const extraTest = field === undefined ? "" : ` && <your test of ${field}>`;
  const ready = `${verb === "state" ? state : getinfo}${filter}${extraTest}`;
  return { getinfo, ready, responds: `${state} >/dev/null` };
}

/** Returns the node that a container's probes query, even if Helm values only partly define it. */
export function findQueriedNode(
  container: Pick<ParsedContainer, "name" | "owner">,
  { nodes = [] }: Deployment,
): DeclaredNode | undefined {
  const launched = nodes.filter(({ launch }) => launch !== undefined);
  return (
    findProbedNode(container, launched) ?? nodes.find(({ subject }) => subject === container.name)
  );
}

function buildAdvisedQuery(
  probe: ProbeResults | undefined,
  node: DeclaredNode | undefined,
  verb: LncliVerb,
): string {
  // Reuse the probe's client, unless the image lacks it.
  const probeQuery =
    probe?.missingPrograms.length === 0 ? buildQuery(probe, node, verb) : undefined;
  const isLocal = probe?.hosts.every(isLocalHost) ?? true;
  const query =
    probeQuery ?? ["lncli", ...(isLocal ? listLncliFlags(node, verb) : []), verb].join(" ");
  const lineContinuation = /\s*\\\r?\n\s*/g;
  return fitTimeout(query.replace(lineContinuation, " "), node, probe);
}
