import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import type { MethodDefinition } from "@leaderlab/proto";
import { kv } from "@leaderlab/proto/etcd";
import { createRequestHistory } from "./request-history.ts";

test("a call whose messages were all dropped stays while it is open, and is dropped when it ends", () => {
  const history = createRequestHistory({
    clock: createVirtualClock(),
    limits: { maxMessages: 2 },
    secrets: new Set(),
  });
  const { signal } = new AbortController();
  const [first, second] = ["a", "b", "c"].map((peer) => {
    const call = history.interceptors[0]?.({
      transport: "grpc",
      method: kv.methods.Range as MethodDefinition,
      peer,
      signal,
      metadata: () => [],
    });
    void call?.request?.({});
    return call;
  });
  const kept = () => [
    history
      .calls()
      .map(({ peer }) => peer)
      .join(""),
    history.dropped,
  ];
  second?.end?.(undefined);
  assert.deepEqual(kept(), ["abc", 0]);
  first?.end?.(undefined);
  assert.deepEqual(kept(), ["bc", 1]);
  history.clear();
  assert.deepEqual(kept(), ["c", 1]);
});
