/** Defines a steady deployment: for five seconds, one node has served, the others have waited, and clients were served. */
import { causes, explainAbsence, explainRouting, explainStartup } from "./causes.ts";
import { DrillEnd, fail } from "./model.ts";
import { isServing, isStandby, listNames, type Monitor, type Sample } from "./monitor.ts";
import type { Observer } from "./observer.ts";

/** A deployment is steady if it has no `problem`. It has a `leader` if its nodes are as they should be. */
export type Steadiness =
  | { readonly leader: Monitor; readonly problem?: DrillEnd | undefined; readonly node?: never }
  | { readonly leader?: never; readonly problem: DrillEnd; readonly node?: Monitor };

/**
 * Waits up to `timeoutMs` for the deployment to be steady, and returns its state then. `check` runs
 * at each poll, and may throw.
 */
export async function awaitSteady(
  observer: Observer,
  timeoutMs: number,
  signal: AbortSignal | undefined,
  check?: () => void,
): Promise<Steadiness> {
  await observer.catchUp(signal);
  const findSteady = () => {
    check?.();
    const state = judge(observer);
    return state.problem === undefined && state;
  };
  return (await observer.waitFor(findSteady, timeoutMs, signal)) ?? judge(observer);
}

/** Returns an error if clients are served although no known node leads. */
export function findUnknownLeader(observer: Observer): DrillEnd | undefined {
  const leads = (sample: Sample) => sample.state !== undefined && !isStandby(sample);
  if (observer.nodes.some((node) => observer.listRecent(node).some(leads))) return undefined;
  const served = observer.clients.filter(
    (client) => listWrong(observer.listRecent(client), isServing).length === 0,
  );
  if (served.length === 0) return undefined;
  const message = `${listNames(served)} reach a node that serves, but no --node address does`;
  return new DrillEnd("inconclusive", { check: "nodes", message, ...causes.unknownLeader });
}

function judge(observer: Observer): Steadiness {
  const { nodes, clients } = observer;
  const serving = nodes.filter(({ latest }) => latest && isServing(latest));
  if (serving.length > 1) {
    const message = `${listNames(serving)} serve at the same time`;
    return { problem: fail("nodes", message, causes.twoLeaders) };
  }
  // Without nodes, the leader is whatever clients reach.
  const [leader] = nodes.length === 0 ? clients : serving;
  for (const node of nodes) {
    const problem = findNodeProblem(node, observer.listRecent(node), leader);
    if (problem !== undefined) return { problem, node };
  }
  if (leader !== undefined) return { leader, problem: findRoutingProblem(observer, leader) };
  const noLeader = fail("nodes", "every node is WAITING_TO_START", causes.noLeader);
  return { problem: findUnknownLeader(observer) ?? noLeader };
}

/** Returns the samples that are not as expected. One lost probe is tolerated, if a later one succeeded. */
function listWrong(samples: readonly Sample[], isExpected: (sample: Sample) => boolean) {
  const wrong = samples.filter((sample) => !isExpected(sample));
  const isIsolated =
    wrong.length === 1 && wrong[0]?.certificate === undefined && wrong[0] !== samples.at(-1);
  return isIsolated ? [] : wrong;
}

function findNodeProblem(node: Monitor, samples: readonly Sample[], leader: Monitor | undefined) {
  const wrong = listWrong(samples, node === leader ? isServing : isStandby).at(-1);
  if (wrong === undefined) return undefined;
  const text = node.describe(wrong);
  const hasChanged = listWrong(samples, ({ state }) => state === wrong.state).length > 0;
  if (hasChanged) {
    const seen = new Set(samples.map(({ state, error }) => state ?? `no answer (${error})`));
    return fail("nodes", `${node.name} is not steady: ${[...seen].join(", ")}`, causes.unsteady);
  }
  if (wrong.state === undefined) return fail("nodes", text, explainAbsence(node, wrong));
  if (leader === undefined) return fail("nodes", text, explainStartup(wrong));
  return fail("nodes", `${text} while ${leader.name} serves`, causes.twoLeaders);
}

function findRoutingProblem(observer: Observer, leader: Monitor): DrillEnd | undefined {
  for (const client of observer.clients) {
    const samples = observer.listRecent(client);
    const wrong = listWrong(samples, isServing);
    if (wrong.length === 0) continue;
    const share = `in ${wrong.length} of ${samples.length} requests`;
    const context = observer.nodes.length === 0 ? "" : `, while ${leader.name} serves`;
    const message = `${client.describe(wrong.at(-1))} ${share}${context}`;
    return fail("routing", message, explainRouting(client, wrong.at(-1)));
  }
  return undefined;
}
