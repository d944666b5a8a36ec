import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { MemoryNode } from "../testing/memory-node.ts";
import type { CreateServer } from "./server.ts";
import type { ShutdownCause } from "./shutdown-cause.ts";

const clock = createVirtualClock();

/** Starts a node whose server requests shutdowns with these causes, and returns its exit and its log. */
async function shutDownFor(causes: readonly ShutdownCause[], version: string) {
  const createServer: CreateServer = ({ requestShutdown }) => ({
    createEndpoints: (builtIn) => builtIn,
    open: async () => ({ onServing: () => causes.forEach(requestShutdown) }),
  });
  const node = new MemoryNode({ clock, seed: 1, createServer });
  await node.launch(["--noseedbackup", `--sim.version=${version}`]);
  await clock.advance(1000);
  return {
    exit: node.events.findLast((event) => event.kind === "exited")?.exit,
    lines: node.log.filter((line) => line.includes("Gracefully")),
  };
}

for (const [cause, code, reason] of [
  ["stopRequest", 0, "stop requested"],
  ["criticalError", 1, "critical error or startup failure"],
  ["chainCheck", 10, "chain backend health check failed"],
  ["leaderCheck", 15, "leader status health check failed"],
] as const) {
  test(`the exit code for "${reason}" is ${code}, and 0 before 0.22`, async () => {
    assert.deepEqual(await shutDownFor([cause], "0.22"), {
      exit: { code },
      lines: [`INF LTND Gracefully shutting down with exit code ${code} (${reason}).`],
    });
    assert.deepEqual(await shutDownFor([cause], "0.21"), {
      exit: { code: 0 },
      lines: ["INF LTND Gracefully shutting down."],
    });
  });
}

test("a failure during a shutdown does not change its exit code", async () => {
  assert.equal((await shutDownFor(["stopRequest", "leaderCheck"], "0.22")).exit?.code, 0);
  assert.equal((await shutDownFor(["chainCheck", "criticalError"], "0.22")).exit?.code, 10);
});
