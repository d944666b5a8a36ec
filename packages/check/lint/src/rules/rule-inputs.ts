import {
  type AdvisedCommands,
  adviseCommands,
  type ComposeFacts,
  type Facts,
  findQueriedNode,
  type NodeFacts,
  type ProbeFacts,
  type ProbeResults,
  type UnitFacts,
} from "@leaderlab/check-facts";
import type { EvaluatedCluster, PoolFacts, Probe, ResolvedLink } from "@leaderlab/check-model";

/** A probe, or one of a script's waits. */
export interface ProbeInput extends ProbeFacts {
  readonly probe: ProbeResults;
  readonly commands: AdvisedCommands;
  /** Whether it should pass only on the leader, rather than wherever lnd responds. */
  readonly picksLeader: boolean;
}

/** The kinds of things that a rule can check, and the facts about each. */
export interface RuleInputs {
  readonly link: { readonly link: ResolvedLink };
  readonly probe: ProbeInput;
  readonly hook: ProbeInput;
  readonly node: NodeFacts;
  /** The whole file, for a rule that compares its parts or reports only one of them. */
  readonly deployment: Facts;
  readonly compose: ComposeFacts;
  readonly unit: UnitFacts;
  readonly cluster: EvaluatedCluster;
  readonly pool: PoolFacts;
  /** The durations of a probe in a real shell. */
  readonly timing: { readonly timed: Probe; readonly durationsMs: readonly number[] };
}

/** One thing to check. `name` is how reports refer to it. */
export type RuleInput<Kind extends keyof RuleInputs = keyof RuleInputs> = {
  [K in Kind]: RuleInputs[K] & { readonly kind: K; readonly name: string };
}[Kind];

/** Inputs whose identical findings are reported once, such as a script's wait loops or a link's pools. */
export type RuleInputGroup = readonly RuleInput[];

/** Lists everything to check in a file, in the order of the report. */
export function listRuleInputs(facts: Facts): readonly RuleInputGroup[] {
  const { routes, probes, nodes, compose, unit, clusters, pools } = facts;
  const singles: readonly (RuleInput | undefined)[] = [
    ...nodes.map((item): RuleInput => ({ ...item, kind: "node", name: item.node.subject })),
    { ...facts, kind: "deployment", name: "the deployment" },
    compose && { ...compose, kind: "compose", name: "the services of this file" },
    unit && { ...unit, kind: "unit", name: "ExecStart" },
    ...clusters.map((item): RuleInput => ({ ...item, kind: "cluster", name: "the cluster" })),
    ...pools.map(toPoolInput),
  ];
  return [
    ...routes.flatMap(({ links }) => links.map(listLinkInputs)),
    ...probes.map((probe) => listProbeInputs(probe, facts)),
    ...singles.flatMap((input) => (input === undefined ? [] : [[input]])),
  ];
}

/** Lists a link of a route, followed by the pools on it. */
export function listLinkInputs(link: ResolvedLink): RuleInputGroup {
  const pools = link.kind === "entry" ? (link.pools ?? []) : [];
  return [{ link, kind: "link", name: link.text }, ...pools.map(toPoolInput)];
}

const toPoolInput = (facts: PoolFacts): RuleInput => ({
  ...facts,
  kind: "pool",
  name: facts.pool.subject,
});

function listProbeInputs(facts: ProbeFacts, { deployment, settings }: Facts): RuleInputGroup {
  const { declared, container, parts, standbys } = facts;
  const node = findQueriedNode(container, deployment);
  return parts
    .filter(({ isAboutLnd, isUnreachedWait }) => isAboutLnd && !isUnreachedWait)
    .filter(({ otherProgramPort }) => otherProgramPort === undefined)
    .map((probe) => ({
      ...facts,
      probe,
      kind: declared.isHook === true ? "hook" : "probe",
      name: declared.probe.name,
      commands: adviseCommands(settings.contract, node, probe),
      picksLeader: probe.isGate && standbys !== "ready",
    }));
}
