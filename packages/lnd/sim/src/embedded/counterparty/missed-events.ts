import { poll } from "@leaderlab/clock";
import { baseGraceMs, type DeliveryReport } from "@leaderlab/lnd-lightning";
import { escapeReport } from "../status/escape-report.ts";
import { CounterpartyError, unavailable } from "./errors.ts";
import { type NodeDirectory, pollIntervalMs } from "./node-directory.ts";

const emptyReport: DeliveryReport = {
  missed: [],
  pendingCount: 0,
  sentCount: 0,
  unresolvedCount: 0,
  spontaneousCount: 0,
  depositCount: 0,
  foreignCount: 0,
  untrackedCount: 0,
};

/** Gives the app time to catch up, and then reports what it has and has not been sent. */
export async function waitForDeliveries(
  directory: NodeDirectory,
  signal: AbortSignal,
): Promise<DeliveryReport> {
  const nodes = directory.deps.nodes();
  const appNode = nodes.find(({ isPeer }) => !isPeer) ?? nodes[0];
  if (appNode === undefined) return emptyReport;
  const identity = await directory.identify(await directory.requireOnline(appNode, signal), signal);
  const log = directory.deps.lightning.deliveries?.logs.get(identity ?? "");
  if (log === undefined) {
    const message = `the lab has no record of what ${appNode.name} has sent; use simulated nodes, and remove history: false`;
    throw new CounterpartyError("conflict", message);
  }
  const { timeoutClock, real } = directory.deps;
  if ((await real?.refreshOwnNode()) === false)
    throw unavailable(`${appNode.name} did not answer, so its events cannot be checked; try again`);
  const options = { intervalMs: pollIntervalMs, signal };
  // A payment may be about to end, such as one that the new leader has yet to resume.
  await poll(timeoutClock, () => log.unresolvedCount === 0, { ...options, timeoutMs: baseGraceMs });
  // Later changes are not waited for, because a busy app always has some.
  const changes = new Set(log.pending);
  const isCaughtUp = () => !log.pending.some((change) => changes.has(change));
  await poll(timeoutClock, isCaughtUp, { ...options, timeoutMs: Number.POSITIVE_INFINITY });
  return escapeReport(log.report());
}
