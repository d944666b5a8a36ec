import { cpus } from "node:os";
import { createRealClock } from "@leaderlab/clock/real";
import { startLab } from "@leaderlab/lab-core";
import { depositAndWithdrawal, labOptions, sweepWallet } from "../sweep/flows.ts";
import { median } from "./lab-speed.ts";
import { measuredWith } from "./measured-with.ts";

/** Times a sweep of a deposit and a withdrawal, and returns a section of docs/performance.md. */
export async function measureSweep(isQuick: boolean): Promise<string> {
  const clock = createRealClock();
  const rounds: Record<"sweepMs" | "cpuMs" | "count" | "plainMs", number>[] = [];
  while (rounds.length < (isQuick ? 1 : 5)) {
    await using lab = await startLab(labOptions);
    const [startMs, usage] = [clock.now(), process.cpuUsage()];
    const { played } = await sweepWallet(lab, depositAndWithdrawal);
    const [sweptMs, { user, system }] = [clock.now(), process.cpuUsage(usage)];
    await lab.node("lnd").kill();
    await lab.waitForLeader();
    const times = { sweepMs: sweptMs - startMs, plainMs: clock.now() - sweptMs };
    rounds.push({ ...times, cpuMs: (user + system) / 1000, count: played.length });
  }
  const get = (name: keyof (typeof rounds)[number]) => median(rounds.map((round) => round[name]));
  const seconds = (ms: number) => `${(ms / 1000).toFixed(1)} s`;
  return `## Speed of a sweep

Sweeping a deposit and a withdrawal, with ${get("count")} of the default faults, takes **${seconds(get("sweepMs"))}**, and ${seconds(get("cpuMs"))} of CPU time with the app's. The rest is waiting, as in each \`outage\`.
Each fault, with its runs and checks, takes ${seconds(get("sweepMs") / get("count"))}. A plain \`kill()\` and \`waitForLeader()\` take ${seconds(get("plainMs"))}.
The app is the wallet in \`test/sweep\`, which tries to reconnect every 50 ms. One that keeps gRPC's default backoff adds about a second to each failover.

The figures are medians of ${rounds.length} rounds of \`npm run bench -- --lab\`, on ${cpus().length} cores with ${measuredWith}.
`;
}
