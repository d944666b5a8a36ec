import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { cpus } from "node:os";
import { join } from "node:path";
import { generators } from "@leaderlab/check-formats";
import { generateDefaults } from "@leaderlab/check-proxies";
import { TestProcess } from "../harness/child-process.ts";
import { freePort } from "../harness/free-port.ts";
import { leaderlabBin } from "../harness/leaderlab.ts";
import { parts } from "../harness/required-part.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";
import { median } from "./lab-speed.ts";
import { measuredWith } from "./measured-with.ts";

const host = "127.0.0.1";

/** Times `check` of HAProxy, and returns a section of docs/performance.md. */
export async function measureProxyCheck(isQuick: boolean): Promise<string> {
  using folder = temporaryFolder();
  const rounds = isQuick ? 1 : 3;
  const measure = (name: string, args: readonly string[]) => {
    const seconds = median(Array.from({ length: rounds }, () => timeCheck(args)));
    return `| ${name} | ${seconds.toFixed(0)} s |`;
  };
  const pickPorts = async () => ({ host, grpcPort: await freePort(), restPort: await freePort() });
  const listen = await pickPorts();
  const nodes = [];
  for (const name of ["lnd-1", "lnd-2", "lnd-3"]) nodes.push({ name, ...(await pickPorts()) });
  const file = join(folder.path, "haproxy.cfg");
  writeFileSync(file, generators.haproxy(generateDefaults));
  const fileRow = measure("the file from `generate haproxy`", [file]);
  writeFileSync(file, generators.haproxy({ ...generateDefaults, nodes, listen }));
  await using _haproxy = new TestProcess([parts.haproxy.program, "-q", "-db", "-f", file]);
  const urlRow = measure("that HAProxy, already running, with `--url`", [
    `--url=https://${host}:${listen.restPort}`,
    `--grpc=${host}:${listen.grpcPort}`,
    ...nodes.map(({ grpcPort, restPort }) => `--node=${host}:${grpcPort}:${restPort}`),
  ]);
  return `## Checking a proxy

| \`check\` of | time |
|---|---|
${fileRow}
${urlRow}

The figures are medians of ${rounds} rounds of \`npm run bench -- --proxy\`, on ${cpus().length} cores with ${measuredWith}.
The time with \`--url\` includes 65 s in which it holds idle streams.
`;
}

/** Runs a check that must pass, and returns its duration in seconds. */
function timeCheck(args: readonly string[]): number {
  const startMs = performance.now();
  const { status, stdout } = spawnSync(process.execPath, [leaderlabBin, "check", ...args]);
  assert.equal(status, 0, String(stdout));
  return (performance.now() - startMs) / 1000;
}
