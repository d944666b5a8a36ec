/** Derives the facts of one round from its samples, which begin just before the stop. */
import { formatSeconds } from "@leaderlab/clock";
import type { Failover, Finding } from "./model.ts";
import { isServing, isStandby, type Monitor, type Sample } from "./monitor.ts";

/** One lost probe does not mean that a node is down, but this many in a row do. */
const failureThreshold = 3;

export function isDown({ samples }: Monitor): boolean {
  const latest = samples.slice(-failureThreshold);
  return latest.length === failureThreshold && latest.every(({ state }) => state === undefined);
}

/**
 * Returns the first sample that shows a node elected in this round. The old leader counts only
 * after a restart, because a frozen one still says SERVER_ACTIVE when it resumes.
 */
export function findElection({ samples }: Monitor, isOldLeader = false): Sample | undefined {
  const hasRestarted = (sample: Sample) => sample.state !== undefined && !isServing(sample);
  const start = isOldLeader ? samples.findIndex(hasRestarted) : 0;
  if (start < 0) return undefined;
  return samples.find((sample, index) => index >= start && sample.state && !isStandby(sample));
}

/** Returns undefined until the successor serves, and every client has been answered since. */
export function measureFailover(
  leader: Monitor,
  successor: Monitor,
  clients: readonly Monitor[],
): Failover | undefined {
  const [elected, active] = [findElection(successor), successor.samples.find(isServing)];
  if (elected === undefined || active === undefined) return undefined;
  const answers = clients.map((client) => client.since(active.sentMs).find(isServing));
  if (answers.includes(undefined)) return undefined;
  // A probe that was sent before the election may be answered after it, by either node.
  const electedMs = elected.receivedMs;
  const findLastAnswerMs = ({ samples }: Monitor) =>
    samples.findLast((sample) => isServing(sample) && sample.receivedMs < electedMs)?.sentMs;
  const lastAnswersMs = [leader, ...clients].map(
    (monitor) => findLastAnswerMs(monitor) ?? electedMs,
  );
  const activeMs = Math.max(electedMs, active.receivedMs);
  const servedMs = Math.max(activeMs, ...answers.map((answer) => answer?.receivedMs ?? 0));
  const electionMs = Math.round(electedMs - Math.min(...lastAnswersMs));
  const takeoverMs = Math.round(activeMs - electedMs);
  const routingMs = Math.round(servedMs - activeMs);
  const downtimeMs = electionMs + takeoverMs + routingMs;
  return { from: leader.name, to: successor.name, downtimeMs, electionMs, takeoverMs, routingMs };
}

/** Lists what went wrong for a while, and has ended. */
export function listWarnings(
  leader: Monitor,
  successor: Monitor,
  clients: readonly Monitor[],
): Finding[] {
  const warnings: Finding[] = [];
  const warn = (check: string, message: string) =>
    warnings.push({ check, status: "warning", message });
  const activeMs = successor.samples.find(isServing)?.receivedMs ?? 0;
  const overlap = leader.since(activeMs).filter(isServing);
  const [first, last] = [overlap[0], overlap.at(-1)];
  if (first !== undefined && last !== undefined) {
    const durationMs = last.receivedMs - first.receivedMs;
    warn(
      "splitBrain",
      `split brain: ${leader.name} served beside ${successor.name} for ${formatSeconds(Math.max(100, durationMs), 1)}`,
    );
  }
  for (const client of clients) {
    const standbyCount = client.samples.filter(isStandby).length;
    if (standbyCount > 0)
      warn(
        "routing",
        `a standby answered ${standbyCount} of the requests of ${client.name} during the failover`,
      );
    const { receivedMs = 0 } = client.since(activeMs).find(isServing) ?? {};
    const failed = client.since(receivedMs).filter(({ state }) => state === undefined);
    if (failed.length > 0)
      warn(
        "routing",
        `${failed.length} of the requests of ${client.name} failed after they had reached ${successor.name}`,
      );
  }
  return warnings;
}
