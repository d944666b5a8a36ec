import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { cpus } from "node:os";
import { join } from "node:path";
import { generateDefaults, generators } from "@leaderlab/check/generate";
import { TestProcess } from "../harness/child-process.ts";
import { freePort } from "../harness/free-port.ts";
import { leaderlabBin } from "../harness/leaderlab.ts";
import { parts } from "../harness/required-part.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";
import { buildRelease } from "./build-release.ts";
import { median } from "./lab-speed.ts";
import { measuredWith } from "./measured-with.ts";

/** The commit of release 0.8.0. */
const baselineCommit = "c8106262";
const host = "127.0.0.1";

/** Times this version's and 0.8.0's `check` of HAProxy alternately. Returns a section of docs/performance.md. */
export async function measureProxyCheck(isQuick: boolean, baseline?: string): Promise<string> {
  using folder = temporaryFolder();
  const commands = [
    leaderlabBin,
    baseline ?? buildRelease(baselineCommit, join(folder.path, "baseline")),
  ];
  const rounds = isQuick ? 1 : 2;
  const compare = (name: string, args: readonly string[]) => {
    const runs = Array.from({ length: rounds }, () => commands.map((bin) => timeCheck(bin, args)));
    const [now = 0, before = 0] = commands.map((_, side) =>
      median(runs.map((run) => run[side] ?? 0)),
    );
    return `| ${name} | ${now.toFixed(1)} s | ${before.toFixed(1)} s | ${(now / before).toFixed(2)} |`;
  };
  const pickPorts = async () => ({ host, grpcPort: await freePort(), restPort: await freePort() });
  const listen = await pickPorts();
  const nodes = [];
  for (const name of ["lnd-1", "lnd-2", "lnd-3"]) nodes.push({ name, ...(await pickPorts()) });
  const file = join(folder.path, "haproxy.cfg");
  writeFileSync(file, generators.haproxy(generateDefaults));
  const fileRow = compare("the file from `generate haproxy`", [file]);
  writeFileSync(file, generators.haproxy({ ...generateDefaults, nodes, listen }));
  await using _haproxy = new TestProcess([parts.haproxy.program, "-q", "-db", "-f", file]);
  const urlRow = compare("that HAProxy, already running, with `--url`", [
    `--url=https://${host}:${listen.restPort}`,
    `--grpc=${host}:${listen.grpcPort}`,
    ...nodes.map(({ grpcPort, restPort }) => `--node=${host}:${grpcPort}:${restPort}`),
  ]);
  return `## Checking a proxy

| \`check\` of | time | in 0.8.0 | ratio |
|---|---|---|---|
${fileRow}
${urlRow}

The figures are medians of ${rounds} rounds of \`npm run bench -- --proxy\`, on ${cpus().length} cores with ${measuredWith}.
With \`--url\`, \`--strict\` adds 65 s for idle streams.
`;
}

/** Runs a check that must pass, and returns its duration in seconds. */
function timeCheck(bin: string, args: readonly string[]): number {
  const startMs = performance.now();
  const { status, stdout } = spawnSync(process.execPath, [bin, "check", ...args]);
  assert.equal(status, 0, String(stdout));
  return (performance.now() - startMs) / 1000;
}
