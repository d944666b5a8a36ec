import { execFileSync } from "node:child_process";
import { cpus } from "node:os";
import { resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { root } from "../tidy/source-files.ts";

const program = fileURLToPath(new URL("start-labs.mjs", import.meta.url));
const tasks = {
  node: "a funded node with a channel, in a warm process",
  cluster: "a cluster of two with a proxy, in a warm process",
  up: "`up --dir --nodes 2 --proxy --detach`",
  pay: "`pay` through the HTTP API, in the lab's CPU time",
};

const median = (values: readonly number[]) =>
  values.toSorted((a, b) => a - b)[values.length >> 1] ?? Number.NaN;

/**
 * Times the start of a lab, and returns a section of docs/performance.md. `baseline` is a built
 * checkout of release 0.3.0, which runs in turn with this one.
 */
export function measureLabs(isQuick: boolean, baseline: string | undefined): string {
  const rounds = isQuick ? 1 : 3;
  const rows = Object.entries(tasks).map(([task, description]) => {
    const run = (checkout: string): number[] =>
      JSON.parse(
        execFileSync(process.execPath, [program, resolve(checkout), task], { encoding: "utf8" }),
      );
    const samples = Array.from({ length: rounds }, () => ({
      now: run(root),
      before: baseline ? run(baseline) : [],
    }));
    const nowMs = median(samples.flatMap(({ now }) => now));
    const beforeMs = median(samples.flatMap(({ before }) => before));
    const comparison = baseline
      ? `${beforeMs.toFixed(0)} ms | ${(nowMs / beforeMs).toFixed(2)}`
      : "– | –";
    return `| ${description} | ${nowMs.toFixed(0)} ms | ${comparison} |`;
  });
  return `## Starting a lab

Measured by \`npm run bench -- --lab --baseline CHECKOUT\` on ${cpus().length} cores with Node ${process.versions.node}: medians over ${rounds} rounds, in turn with release 0.3.0.
A warm process has started five labs before. 0.3.0 has no \`startLab\`, so it runs \`startNetwork\`, and \`startCluster\` without a channel.

| task | now | 0.3.0 | ratio |
|---|---|---|---|
${rows.join("\n")}
`;
}
