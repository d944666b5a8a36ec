import { parseEtcdFlags } from "@leaderlab/cluster-core/memory";
import { faultKind, parseLinkName, type RuntimeKind } from "@leaderlab/cluster-faults";
import { isClient, processVerbs } from "./find-mistakes.ts";
import type { Scenario, ScenarioStep } from "./scenario.ts";

/** Where a scenario is about to run. */
export interface ScenarioEnvironment {
  readonly runtime: RuntimeKind;
  /** Whether the nodes use an etcd that the lab did not start. Default: false. */
  readonly hasExternalEtcd?: boolean;
}

/**
 * Names the first setting or step that cannot work in memory or on sockets, or returns undefined if
 * all can. Call it before starting the cluster.
 */
export function explainUnsupported(
  scenario: Scenario,
  environment: ScenarioEnvironment,
): string | undefined {
  if (environment.hasExternalEtcd && scenario.etcdFlags?.length) {
    return "etcdFlags cannot change an external etcd; remove them, or use the built-in etcd";
  }
  try {
    parseEtcdFlags(scenario.etcdFlags);
  } catch (error) {
    return (error as Error).message;
  }
  for (const [index, step] of scenario.steps.entries()) {
    const reason =
      explainFault(step, environment.runtime) ??
      explainLink(step, scenario) ??
      (environment.hasExternalEtcd ? explainEtcdChange(step, scenario) : undefined);
    if (reason !== undefined) return `step ${index + 1}: ${reason}`;
  }
  return undefined;
}

function explainFault({ inject }: ScenarioStep, runtime: RuntimeKind): string | undefined {
  if (inject === undefined) return undefined;
  if (inject.kind === "tableLock" && runtime === "sockets") {
    return "tableLock does not work on sockets, where Postgres has only one session; run it in memory or with --real";
  }
  if (faultKind(inject.kind).runtimes.includes(runtime)) return undefined;
  return `${inject.kind} only works ${runtime === "memory" ? "on real sockets" : "in a simulation"}`;
}

/** Refuses a link with an end that is not in the scenario. The runtime checks the rest. */
function explainLink({ inject }: ScenarioStep, scenario: Scenario): string | undefined {
  const name = inject !== undefined && "link" in inject ? String(inject.link) : "";
  const link = parseLinkName(name);
  if (link === undefined) return undefined;
  if (link.to === "postgres" && scenario.database !== "postgres")
    return `the link ${name} needs \`database: postgres\``;
  const { nodes, etcdMembers = 1, proxy, peers = [] } = scenario;
  const listNames = (prefix: string, length: number) =>
    Array.from({ length }, (_, index) => `${prefix}-${index + 1}`);
  const ends = [
    ...listNames("lnd", nodes),
    ...peers,
    "etcd",
    ...(scenario.database === "postgres" ? ["postgres"] : []),
    ...(etcdMembers > 1 ? listNames("etcd", etcdMembers) : []),
    "client",
    ...(proxy ? ["proxy"] : []),
  ];
  const unknown = [link.from, link.to].find(
    (end) => end !== "*" && end !== "lnd" && !ends.includes(end) && !isClient(end, scenario),
  );
  return (
    unknown &&
    `the link ${name} names ${unknown}, which is not in this scenario; use ${ends.join(", ")}`
  );
}

function explainEtcdChange(step: ScenarioStep, scenario: Scenario): string | undefined {
  const verb = processVerbs.find((candidate) => step[candidate] === "etcd");
  const isSignal = verb !== undefined && !isClient("etcd", scenario);
  const action = step.admin?.action ?? (isSignal ? verb : undefined);
  return action && `${action} would change an external etcd; use the built-in one`;
}
