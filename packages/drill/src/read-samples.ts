/** Derives the facts of one round from its samples, which begin just before the stop. */

import { formatSeconds } from "@leaderlab/clock";
import { pluralize } from "@leaderlab/options";
import { causes, explainRouting } from "./causes.ts";
import { findElection, isDown } from "./election.ts";
import { type Failover, type Finding, fail } from "./model.ts";
import { isServing, isStandby, type Monitor } from "./monitor.ts";

/** How long a proxy may take to notice that the node it routes to has stopped or become a standby. */
const maxMisroutingMs = 10_000;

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

/** Returns a client's samples since it first reached the successor. */
function listAfterRecovery(client: Monitor, successor: Monitor) {
  const activeMs = successor.samples.find(isServing)?.receivedMs ?? Number.POSITIVE_INFINITY;
  const answer = client.since(activeMs).find(isServing);
  return answer === undefined ? [] : client.since(answer.receivedMs);
}

/** Throws a DrillEnd if clients fail or get a standby for long, after they have reached the successor. */
export function checkMisrouting(successor: Monitor, clients: readonly Monitor[]): void {
  for (const client of clients) {
    const samples = listAfterRecovery(client, successor);
    if (samples.length > 0 && isDown(client, maxMisroutingMs)) {
      const message = `${client.describe()} for ${formatSeconds(maxMisroutingMs)}, while ${successor.name} serves`;
      throw fail("routing", message, explainRouting(client));
    }
    const answers = samples.filter(isStandby);
    if ((answers.at(-1)?.sentMs ?? 0) - (answers[0]?.sentMs ?? 0) < maxMisroutingMs) continue;
    const message = `a standby has answered ${client.name} for ${formatSeconds(maxMisroutingMs)}, while ${successor.name} serves`;
    throw fail("routing", message, causes.standbyGetsTraffic);
  }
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
  if (overlap.length > 0) {
    const durationMs = (overlap.at(-1)?.receivedMs ?? 0) - (overlap[0]?.receivedMs ?? 0);
    const duration = formatSeconds(Math.max(100, durationMs), 1);
    warn(
      "splitBrain",
      `split brain: ${leader.name} and ${successor.name} both served for ${duration}`,
    );
  }
  for (const client of clients) {
    const noun = `${client.endpoint.protocol} request`;
    const answers = client.samples.filter(isStandby);
    if (answers.length > 0)
      warn("routing", `a standby answered ${pluralize(answers.length, noun)} during the failover`);
    const failed = listAfterRecovery(client, successor).filter(({ state }) => state === undefined);
    if (failed.length > 0)
      warn(
        "routing",
        `${pluralize(failed.length, noun)} failed after clients had reached ${successor.name}`,
      );
  }
  return warnings;
}
