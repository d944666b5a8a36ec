import { findProbedNode } from "@leaderlab/check-launch";
import {
  type CheckContract,
  type DeclaredNode,
  type Deployment,
  formatAction,
  type ParsedContainer,
} from "@leaderlab/check-model";
import { isLocalHost, lndPorts } from "@leaderlab/check-shell";
import { findPrerequisite, joinLines, limitQuery } from "./command-timeout.ts";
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
  /** Appends the container setting, if any, without which the advised command would leave zombies. */
  withPrerequisite(advice: string): string;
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
  const withPrerequisite = (advice: string) => {
    const sentence = findPrerequisite(advice, node, probe).advice;
    return advice.includes(sentence) ? advice : advice + sentence;
  };
  return { getinfo, ready, responds: `${state} >/dev/null`, withPrerequisite };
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
  const isLocal = probe === undefined || probe.hosts.every(isLocalHost);
  const query =
    probeQuery ??
    ["lncli", ...(isLocal ? listLncliFlags(node, verb) : listRemoteFlags(probe, verb)), verb].join(
      " ",
    );
  return limitQuery(joinLines(query), node, probe);
}

/** Matches 10009 and the usual gRPC ports of further nodes, such as 10010 and 11009. */
const rpcPort = /(?<=[:/ =])(?:1001\d|1\d009)\b/;

/** Lists the flags with which lncli reaches the one other host that a probe names. */
function listRemoteFlags({ hosts, parsed }: ProbeResults, verb: LncliVerb): readonly string[] {
  const [host = "", ...others] = hosts;
  const { action } = parsed.probe;
  const text = parsed.script?.text.text ?? formatAction(action);
  // A host that the text does not spell out is only a guess.
  if (others.length > 0 || !/^[\w.-]+$/.test(host) || !text.includes(host)) return [];
  const port = rpcPort.exec(text)?.[0] ?? lndPorts.rpc;
  return [
    `--rpcserver=${host}:${port}`,
    "--tlscertpath=<tlscertpath>",
    ...(verb === "getinfo" ? ["--macaroonpath=<macaroonpath>"] : []),
  ];
}
