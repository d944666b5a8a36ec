import { cpus } from "node:os";
import { createRealClock } from "@leaderlab/clock/real";
import { type Lab, startLab } from "@leaderlab/lab-core";
import * as lnd from "@leaderlab/proto/lnd";
import { createRpcClient } from "@leaderlab/rpc/client";
import { flows, labOptions, sweepWallet } from "../sweep/flows.ts";
import { median } from "./lab-speed.ts";
import { measuredWith } from "./measured-with.ts";
import { timeRealPrograms } from "./real-programs.ts";

const clock = createRealClock();
const callCount = 1000;

async function time(action: () => Promise<unknown>): Promise<number> {
  const startMs = clock.now();
  await action();
  return clock.now() - startMs;
}

async function timeStart(real: string | false): Promise<number> {
  const startMs = clock.now();
  await using _lab = await startLab({ real, web: false });
  return clock.now() - startMs;
}

/** Alternates calls to the lab's address and to lnd's own port, and returns the difference of their medians. */
async function measureRelay(lab: Lab): Promise<number> {
  const { GetDebugInfo, ListChannels } = lnd.lightning.methods;
  const [tls, settings] = [{ ca: Buffer.from(lab.cert) }, { metadata: { macaroon: lab.macaroon } }];
  const relayed = createRpcClient(lab.grpcHost, tls);
  const { config } = await relayed.unary(GetDebugInfo, {}, settings);
  const direct = createRpcClient(/[\d.]+:\d+/.exec(config["rpclisten"] ?? "")?.[0] ?? "", tls);
  const sides = [relayed, direct].map((client) => ({ client, times: [] as number[] }));
  for (let count = 0; count < callCount; count++) {
    for (const { client, times } of sides)
      times.push(await time(() => client.unary(ListChannels, {}, settings)));
  }
  for (const { client } of sides) client.close();
  const [relayedMs = 0, directMs = 0] = sides.map(({ times }) => median(times));
  return relayedMs - directMs;
}

/** Sweeps a withdrawal, and returns a table cell with its time. */
async function timeSweep(lab: Lab): Promise<string> {
  const startMs = clock.now();
  const { played } = await sweepWallet(lab, flows.withdrawal, { reboot: false });
  return `${((clock.now() - startMs) / 1000).toFixed(0)} s for ${played.length} faults`;
}

/** Times a lab on the real programs in a folder beside a simulated one, and returns a section of docs/performance.md. */
export async function measureRealLab(real: string, isQuick: boolean): Promise<string> {
  const rounds: Record<"alone" | "real" | "simulated", number>[] = [];
  let version = "";
  while (rounds.length < (isQuick ? 1 : 5)) {
    const alone = await timeRealPrograms(real);
    version = alone.version;
    rounds.push({
      alone: alone.ms,
      real: await timeStart(real),
      simulated: await timeStart(false),
    });
  }
  const ms = (name: keyof (typeof rounds)[number]) => median(rounds.map((round) => round[name]));
  const seconds = (value: number) => `${(value / 1000).toPrecision(2)} s`;
  await using simulatedLab = await startLab({ ...labOptions, nodes: 1, real: false });
  const simulatedSweep = await timeSweep(simulatedLab);
  await using realLab = await startLab({ ...labOptions, nodes: 1, real });
  const relayMs = await measureRelay(realLab);
  return `## A lab on real lnd

| task | simulated | on lnd ${version} |
|---|---|---|
| start a node with a channel | ${seconds(ms("simulated"))} | ${seconds(ms("real"))} |
| sweep a withdrawal, without the fault \`reboot\` | ${simulatedSweep} | ${await timeSweep(realLab)} |

That start takes ${(ms("real") / ms("alone")).toFixed(2)} times as long as the same programs need without a lab. The relay adds ${relayMs.toFixed(1)} ms to a gRPC call.

The figures come from \`npm run bench -- --real FOLDER\`, on ${cpus().length} cores with ${measuredWith}. They are medians of ${rounds.length} starts and of ${callCount.toLocaleString("en")} calls, and one sweep.
`;
}
