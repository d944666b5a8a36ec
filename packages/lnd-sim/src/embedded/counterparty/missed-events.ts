import { baseGraceMs, type DeliveryReport } from "@leaderlab/lnd-lightning";
import { escapeReport } from "../status/escape-report.ts";
import { CounterpartyError } from "./errors.ts";
import type { Lab } from "./lab.ts";

const emptyReport: DeliveryReport = {
  missed: [],
  pendingCount: 0,
  sentCount: 0,
  unresolvedCount: 0,
  spontaneousCount: 0,
  foreignCount: 0,
};

/** Gives the app time to catch up, and then reports what it has and has not been sent. */
export async function waitForDeliveries(lab: Lab, signal: AbortSignal): Promise<DeliveryReport> {
  const nodes = lab.deps.nodes();
  const appNode = nodes.find(({ isPeer }) => !isPeer) ?? nodes[0];
  if (appNode === undefined) return emptyReport;
  const identity = await lab.identify(await lab.requireOnline(appNode, signal), signal);
  const log = lab.deps.lightning.deliveries?.logs.get(identity ?? "");
  if (log === undefined) {
    const message = `the lab has no record of what ${appNode.name} has sent; use simulated nodes, and remove history: false`;
    throw new CounterpartyError("conflict", message);
  }
  // A payment may be about to end, such as one that the new leader has yet to resume.
  await lab.waitUntil(() => log.unresolvedCount === 0, signal, baseGraceMs);
  // Later changes are not waited for, because a busy app always has some.
  const changes = new Set(log.pending);
  await lab.waitUntil(() => !log.pending.some((change) => changes.has(change)), signal);
  return escapeReport(log.report());
}
