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

/** The commands that advice recommends. They reach the node, meet the contract and leave no zombie when lnd responds. */
export interface AdvisedCommands {
  readonly getinfo: string;
  /** Passes on the nodes that should get traffic. */
  readonly ready: string;
  /** Passes whenever lnd responds. */
  readonly responds: string;
}

/** Builds the commands for a node, in the style of the probe that they would replace. Without a node, they suit lnd's defaults. */
export function adviseCommands(
  contract: CheckContract,
  node?: DeclaredNode,
  probe?: ProbeResults,
): AdvisedCommands {
  const state = buildAdvisedQuery(probe, node, "state");
  const getinfo = buildAdvisedQuery(probe, node, "getinfo");
  const { verb, filter } = chooseCondition(contract, probe);
  const field = findExtraField(probe?.script?.text);
  const kept = field === undefined ? "" : ` && <your test of ${field}>`;
  return {
    getinfo,
    ready: `${verb === "state" ? state : getinfo}${filter}${kept}`,
    responds: `${state} >/dev/null`,
  };
}

/** Returns the node whose options a container's probes have to match. Helm values have only some options. */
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
  // A client that the image lacks cannot be recommended again.
  const own = probe?.missingPrograms.length === 0 ? buildQuery(probe, node, verb) : undefined;
  const isLocal = probe?.hosts.every(isLocalHost) ?? true;
  const query = own ?? ["lncli", ...(isLocal ? listLncliFlags(node, verb) : []), verb].join(" ");
  return fitTimeout(query.replace(/\s*\\\r?\n\s*/g, " "), node, probe);
}
