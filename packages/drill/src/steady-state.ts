/** Judges the samples of a deployment at rest: one node serves, and clients reach it. */
import { causes, explainAbsence, explainRouting } from "./causes.ts";
import { fail } from "./model.ts";
import { isServing, isStandby, listNames, type Monitor, type Sample } from "./monitor.ts";
import type { Observer } from "./observer.ts";

/** How long a deployment must be steady. */
const windowMs = 5000;
/** Each address must have answered, or failed, this often. */
const minSamples = 15;
const maxWaitMs = 30_000;

/** Collects new samples. It waits for the outcome of every probe, so that those that hang count too. */
export async function watch(observer: Observer): Promise<void> {
  const { all, options } = observer;
  for (const monitor of all) monitor.clear();
  await options.clock.sleep(windowMs, options.signal);
  const endMs = options.clock.now();
  const isComplete = (monitor: Monitor) =>
    monitor.samples.length >= minSamples && monitor.hasCompleted(endMs);
  await observer.waitFor(() => all.every(isComplete), maxWaitMs, options.signal);
}

/** Returns the samples that are not as expected. One lost probe is tolerated, if a later one succeeded. */
function listWrong({ samples, latest }: Monitor, isExpected: (sample: Sample) => boolean) {
  const wrong = samples.filter((sample) => !isExpected(sample));
  const isIsolated =
    wrong.length === 1 && wrong[0]?.certificate === undefined && wrong[0] !== latest;
  return isIsolated ? [] : wrong;
}

/** Throws a DrillEnd unless the other nodes wait. Without nodes, the leader is whatever clients reach. */
export function findLeader({ nodes, clients }: Observer): Monitor {
  if (nodes.length === 0) return clients[0] as Monitor;
  const leaders = nodes.filter(({ samples }) => samples.some(isServing));
  if (leaders.filter(({ latest }) => latest && isServing(latest)).length > 1)
    throw fail("nodes", `${listNames(leaders)} serve at the same time`, causes.twoLeaders);
  const [leader] = leaders;
  for (const node of nodes) {
    const wrong = listWrong(node, node === leader ? isServing : isStandby).at(-1);
    if (wrong === undefined && node.samples.length > 0) continue;
    const text = node.describe(wrong);
    if (wrong?.state === undefined) throw fail("nodes", text, explainAbsence(node, wrong));
    const advice = wrong.state === "LOCKED" ? causes.locked : causes.slowTakeover;
    if (leader === undefined || leader === node) throw fail("nodes", text, advice);
    throw fail("nodes", `${text} while ${leader.name} serves`, causes.twoLeaders);
  }
  if (leader !== undefined) return leader;
  throw fail("nodes", "every node is WAITING_TO_START", causes.noLeader);
}

/** Throws a DrillEnd unless clients reach a node that serves. */
export function checkClients({ clients, nodes }: Observer, leader: Monitor): void {
  for (const client of clients) {
    const wrong = listWrong(client, isServing);
    if (wrong.length === 0 && client.samples.length > 0) continue;
    const share = `in ${wrong.length} of ${client.samples.length} requests`;
    const context = nodes.length === 0 ? "" : `, while ${leader.name} serves`;
    const message = `${client.describe(wrong.at(-1))} ${share}${context}`;
    throw fail("routing", message, explainRouting(client, wrong.at(-1)));
  }
}
