import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { kill, stop } from "./fail-over.ts";
import type { FaultContext } from "./fault-context.ts";

for (const kind of [kill, stop]) {
  test(`${kind.name} cuts off the app, and waits for a real node's HTLCs before it touches the node`, async () => {
    const injection: { cutsNewCalls?: string } = {};
    const context = {
      ...{ injection, calls: [], payments: new Set(), realClock: createVirtualClock() },
      lifecycle: { cluster: { peers: new AbortController() } },
      real: {
        waitForHtlcCommit: () => Promise.reject(new Error(`cut: ${injection.cutsNewCalls}`)),
      },
    };
    await assert.rejects(async () => kind.run(context as unknown as FaultContext), {
      message: /^cut: (abrupt|graceful)$/,
    });
  });
}
