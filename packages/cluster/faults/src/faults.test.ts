import assert from "node:assert/strict";
import { test } from "node:test";
import { createSeededRandom, createVirtualClock } from "@leaderlab/clock";
import * as z from "zod";
import type { AppliedToxic, FaultTargets, RpcFault, Undo } from "./common/fault-kind.ts";
import { isLinkMeant, isPeerLink, parseLinkName } from "./common/link-name.ts";
import { type LinkChunk, strictest } from "./common/toxic.ts";
import { createFaultBoard } from "./fault-board.ts";
import { fieldsOfFault } from "./fault-fields.ts";
import {
  describeFault,
  type FaultSpec,
  faultKind,
  faultKinds,
  faultNames,
  faultSchema,
} from "./fault-table.ts";
import { parseFaultSpec } from "./parse-fault.ts";

const refused = (given: unknown, message: RegExp) =>
  assert.throws(() => parseFaultSpec(given), { name: "FaultError", message });

test("a valid fault is parsed unchanged", () => {
  for (const spec of [
    { kind: "blackhole", link: "lnd-1:etcd" },
    { kind: "blackhole", link: "*:etcd", direction: "toClient" },
    { kind: "latency", link: "client:lnd-2", latencyMs: 20, jitterMs: 5 },
    { kind: "dropKeepAlives", link: "lnd-1:etcd", lease: "6ff6a20803f08703" },
    { kind: "pause", node: "lnd-1" },
    { kind: "etcdDown" },
    { kind: "rpcError", method: "Put", code: "UNAVAILABLE", count: 1 },
  ]) {
    assert.deepEqual(parseFaultSpec(spec), spec);
  }
});

test("a partition is read as the kind blackhole", () => {
  const input = { kind: "partition", link: "lnd-1:etcd", direction: "toClient" };
  const spec = { ...input, kind: "blackhole" };
  assert.deepEqual([parseFaultSpec(input), faultSchema.parse(input)], [spec, spec]);
  refused({ kind: "partition" }, /^partition: link is missing/);
});

test("an invalid fault is refused with the field and its allowed values", () => {
  refused(17, /a fault is an object, such as \{"kind"/);
  refused({}, /kind is missing; expected one of partition, reset, latency/);
  refused({ kind: "toString" }, /kind is "toString"; expected one of partition/);
  refused({ kind: "blackhole" }, /^blackhole: link is missing; expected a string \(FROM:TO/);
  refused({ kind: "blackhole", link: "etcd" }, /link is "etcd"; expected FROM:TO/);
  refused(
    { kind: "blackhole", link: "a:b", lnk: 1 },
    /unknown field lnk; the fields are kind, link, direction/,
  );
  refused(
    { kind: "blackhole", link: "a:b", direction: "up" },
    /direction is "up"; expected one of both, toServer, toClient/,
  );
  refused({ kind: "latency", link: "a:b", latencyMs: -1 }, /latencyMs is -1; expected at least 0/);
  refused(
    { kind: "latency", link: "a:b", latencyMs: 1e9 },
    /latencyMs is .*; expected at most 86400000/,
  );
  refused(
    { kind: "reset", link: "a:b", direction: null },
    /direction is null; expected one of both/,
  );
  refused(
    { kind: "rpcError", method: "Put", code: "OK" },
    /code is "OK"; expected one of CANCELLED/,
  );
  refused(
    { kind: "rpcDelay", method: "Put", delayMs: 1, rate: 0 },
    /rate is 0; expected more than 0/,
  );
  refused(
    { kind: "rpcDelay", method: "Put", delayMs: 1, count: 1.5 },
    /count is 1.5; expected a whole/,
  );
  refused(
    { kind: "dropKeepAlives", link: "a:b", lease: "xyz" },
    /lease is "xyz"; expected a lease ID/,
  );
  refused({ kind: "pause" }, /pause: node is missing; expected a string/);
});

test("a link is FROM:TO, and * matches any client", () => {
  assert.deepEqual(parseLinkName("lnd-1:etcd"), { from: "lnd-1", to: "etcd" });
  for (const text of ["", ":", "lnd-1", "lnd-1:", ":etcd", "lnd-1:*", "a:b:c", "a b:c"]) {
    assert.equal(parseLinkName(text), undefined, text);
  }
  const link = { from: "lnd-1", to: "etcd" };
  assert.equal(isLinkMeant(link, { from: "*", to: "etcd" }), true);
  assert.equal(isLinkMeant(link, { from: "lnd-1", to: "etcd" }), true);
  assert.equal(isLinkMeant(link, { from: "lnd-2", to: "etcd" }), false);
  assert.equal(isLinkMeant(link, { from: "*", to: "lnd-1" }), false);
});

test("every kind is in the union, has a description and fields with a JSON schema", () => {
  const schema = z.toJSONSchema(faultSchema) as unknown as {
    oneOf: { properties: { kind: { const: string } } }[];
  };
  assert.deepEqual(
    schema.oneOf.map(({ properties }) => properties.kind.const),
    [...faultNames, "partition"],
  );
  assert.equal(new Set(faultNames.map((name) => faultKind(name).summary)).size, faultNames.length);
  assert.equal(
    describeFault({ kind: "blackhole", link: "lnd-1:etcd" }),
    "lnd-1:etcd is partitioned",
  );
  assert.equal(
    describeFault({
      kind: "latency",
      link: "*:etcd",
      direction: "toClient",
      latencyMs: 5,
      jitterMs: 2,
    }),
    "*:etcd to the client takes 5 ms ± 2 ms longer",
  );
  assert.equal(
    describeFault({ kind: "clockDrift", node: "lnd-1", partsPerMillion: -200 }),
    "the clock of lnd-1 goes 200 ppm too slow",
  );
});

/** Targets that record their calls. */
function recordingTargets(runtime: FaultTargets["runtime"] = "sockets") {
  const asked: unknown[] = [];
  const record =
    (verb: string) =>
    (...given: (string | number | AppliedToxic | RpcFault | undefined)[]): Undo => {
      asked.push([verb, ...given]);
      return () => void asked.push([`${verb} undone`]);
    };
  const targets: FaultTargets = {
    runtime,
    addToxic: record("addToxic"),
    pauseNode: record("pauseNode"),
    driftClock: record("driftClock"),
    stopEtcd: record("stopEtcd"),
    strikeRpc: record("strikeRpc"),
  };
  return { targets, asked };
}

const quietBoard = (targets: FaultTargets, clock = createVirtualClock()) =>
  createFaultBoard({ targets, clock, onChange: () => {} });

test("a fault with a duration is undone automatically, on the cluster's clock", async () => {
  const { targets, asked } = recordingTargets();
  const clock = createVirtualClock();
  const registry = quietBoard(targets, clock);
  const fault = await registry.inject({ kind: "pause", node: "lnd-1" }, { forMs: 1000 });
  await clock.advance(999);
  assert.deepEqual([fault.remainingMs, registry.faults.length], [1, 1]);
  await clock.advance(1);
  assert.deepEqual(asked, [["pauseNode", "lnd-1"], ["pauseNode undone"]]);
  assert.deepEqual([registry.faults.length, clock.pending], [0, 0]);
  await assert.rejects(
    registry.inject({ kind: "etcdDown" }, { forMs: 0 }),
    /forMs is 0; expected more/,
  );
});

test("a fault is active until its scope ends, and is undone once", async () => {
  const { targets, asked } = recordingTargets();
  const changes: string[] = [];
  const registry = createFaultBoard({
    targets,
    clock: createVirtualClock(),
    onChange: ({ kind, fault }) => changes.push(`${kind} ${fault.id}`),
  });
  {
    await using fault = await registry.inject({ kind: "pause", node: "lnd-1" });
    assert.deepEqual([registry.faults, fault.id], [[fault], "fault-1"]);
    await fault.undo();
  }
  assert.deepEqual(asked, [["pauseNode", "lnd-1"], ["pauseNode undone"]]);
  assert.deepEqual(changes, ["faultInjected fault-1", "faultUndone fault-1"]);
  assert.deepEqual(registry.faults, []);
});

test("undoing all faults starts with the newest", async () => {
  const { targets, asked } = recordingTargets();
  const registry = quietBoard(targets);
  await registry.inject({ kind: "etcdDown", stopMs: 7000 });
  await registry.inject({ kind: "rpcError", method: "Put", code: "UNAVAILABLE", message: "no" });
  await registry.undoAll();
  assert.deepEqual(asked, [
    ["stopEtcd", 7000],
    ["strikeRpc", { method: "Put", code: "UNAVAILABLE", text: "no" }],
    ["strikeRpc undone"],
    ["stopEtcd undone"],
  ]);
});

test("what TCP repairs is refused on sockets, and causes a delay in memory", async () => {
  const spec = { kind: "loss", link: "lnd-1:etcd", rate: 0.5 } as const;
  const onSockets = quietBoard(recordingTargets().targets);
  await assert.rejects(onSockets.inject(spec), /loss only works in a simulation: on sockets TCP/);
  const { targets } = recordingTargets("memory");
  await quietBoard(targets).inject(spec);
  const judge = faultKinds.loss.toxic(spec).openJudge?.(createSeededRandom(1));
  const delays = Array.from({ length: 50 }, () => judge?.(piece(0)));
  assert.ok(delays.some((verdict) => typeof verdict === "object" && verdict.delayMs >= 200));
  assert.ok(delays.every((verdict) => typeof verdict === "object"));
});

const piece = (nowMs: number, byteLength = 100): LinkChunk => ({
  direction: "toServer",
  byteLength,
  nowMs,
});

test("latency varies only by its jitter", () => {
  const spec = { kind: "latency", link: "a:b", latencyMs: 100, jitterMs: 20 } as const;
  const draws = (seed: number) => {
    const judge = faultKinds.latency.toxic(spec).openJudge?.(createSeededRandom(seed));
    return Array.from({ length: 100 }, () => {
      const verdict = judge?.(piece(0));
      return typeof verdict === "object" ? verdict.delayMs : Number.NaN;
    });
  };
  assert.deepEqual(draws(7), draws(7));
  assert.ok(draws(7).every((delayMs) => delayMs >= 80 && delayMs <= 120));
  assert.ok(Math.max(...draws(7)) - Math.min(...draws(7)) > 20);
});

test("with limited bandwidth a chunk waits for those before it, separately in each direction", () => {
  const spec = { kind: "bandwidth", link: "a:b", bytesPerSecond: 1000 } as const;
  const judge = faultKinds.bandwidth.toxic(spec).openJudge?.(createSeededRandom(1));
  assert.deepEqual(judge?.(piece(0)), { delayMs: 100 });
  assert.deepEqual(judge?.(piece(50)), { delayMs: 150 });
  assert.deepEqual(judge?.({ ...piece(50), direction: "toClient" }), { delayMs: 100 });
  assert.deepEqual(judge?.(piece(1000)), { delayMs: 100 });
});

test("keep-alives are dropped by lease, watch events by their content", () => {
  const open = (toxic: {
    openJudge?: (random: ReturnType<typeof createSeededRandom>) => (given: LinkChunk) => unknown;
  }) => toxic.openJudge?.(createSeededRandom(1)) ?? assert.fail();
  const one = open(faultKinds.dropKeepAlives.toxic({ lease: "ff" }));
  assert.equal(one({ ...piece(0), content: { kind: "keepAlive", lease: 255n } }), "lose");
  assert.equal(one({ ...piece(0), content: { kind: "keepAlive", lease: 254n } }), "pass");
  assert.equal(one(piece(0)), "pass");
  const all = open(faultKinds.dropKeepAlives.toxic({}));
  assert.equal(all({ ...piece(0), content: { kind: "keepAlive", lease: 254n } }), "lose");
  const events = open(faultKinds.dropWatchEvents.toxic({}));
  assert.equal(events({ ...piece(0), content: { kind: "watchEvents" } }), "lose");
  assert.equal(events({ ...piece(0), content: { kind: "keepAlive", lease: 1n } }), "pass");
});

test("of several verdicts the strictest wins, and delays add up", () => {
  assert.equal(strictest([]), "pass");
  assert.deepEqual(strictest([{ delayMs: 5 }, "pass", { delayMs: 7 }]), { delayMs: 12 });
  assert.equal(strictest([{ delayMs: 5 }, "hold"]), "hold");
  assert.equal(strictest(["hold", "lose"]), "lose");
  assert.equal(strictest(["lose", "reset"]), "reset");
});

/** Randomness that gives these numbers, then the last one again. */
function drawing(...numbers: number[]) {
  const nextFloat = () => (numbers.length > 1 ? numbers.shift() : numbers[0]) ?? 0;
  return { ...createSeededRandom(1), nextFloat };
}
const somePiece: LinkChunk = { direction: "toServer", byteLength: 1, nowMs: 0 };

test("a lost packet is sent again after 200 ms, then twice as late each time, ten times at most", () => {
  const delayOf = (...draws: number[]) =>
    faultKinds.loss.toxic({ rate: 0.5 }).openJudge?.(drawing(...draws))(somePiece);
  assert.deepEqual(
    [delayOf(0.5), delayOf(0.4, 0.5), delayOf(0, 0, 0, 0.9), delayOf(0)],
    [0, 200, 1400, 204_600].map((delayMs) => ({ delayMs })),
  );
});

test("a draw below the rate overtakes or corrupts a chunk, and corruption always changes the byte", () => {
  const judge = faultKinds.reorder.toxic({ rate: 0.5, delayMs: 9 }).openJudge?.(drawing(0.49, 0.5));
  assert.deepEqual([judge?.(somePiece), judge?.(somePiece)], [{ delayMs: 9 }, "pass"]);
  const corrupted = (...draws: number[]) =>
    faultKinds.corrupt.toxic({ rate: 0.5 }).changeBytes?.(Buffer.alloc(2), drawing(...draws));
  assert.deepEqual(
    [corrupted(0.5), corrupted(0, 0, 0), corrupted(0, 0.5, 0.9999)],
    [Buffer.of(0, 0), Buffer.of(1, 0), Buffer.of(0, 255)],
  );
});

test("jitter goes both ways, and never makes a chunk arrive early", () => {
  const judge = faultKinds.latency
    .toxic({ latencyMs: 10, jitterMs: 20 })
    .openJudge?.(drawing(0, 0.5, 0.75));
  assert.deepEqual(
    [1, 2, 3].map(() => judge?.(somePiece)),
    [0, 10, 20].map((delayMs) => ({ delayMs })),
  );
});

test("a fault's description has its rates in percent and its long times in seconds", () => {
  const link = "a:b";
  const drift = { kind: "clockDrift", node: "a" } as const;
  const cases: readonly (readonly [FaultSpec, string])[] = [
    [{ kind: "loss", link, rate: 0.123456 }, "a:b loses 12.35 % of its packets"],
    [{ kind: "duplicate", link, rate: 0.123456 }, "a:b doubles 12.35 % of its packets"],
    [{ kind: "corrupt", link, rate: 0.123456 }, "a:b corrupts a byte in 12.35 % of its chunks"],
    [
      { kind: "reorder", link, rate: 0.123456, delayMs: 5 },
      "a:b reorders 12.35 % of its packets, 5 ms late",
    ],
    [{ kind: "latency", link, latencyMs: 5 }, "a:b takes 5 ms longer"],
    [{ kind: "dropKeepAlives", link }, "a:b loses keep-alives"],
    [{ kind: "dropKeepAlives", link, lease: "1f" }, "a:b loses the keep-alives of lease 1f"],
    [{ kind: "etcdDown" }, "etcd is down"],
    [{ kind: "etcdDown", member: "etcd-2", stopMs: 7000 }, "etcd-2 is down, and takes 7 s to end"],
    [{ ...drift, partsPerMillion: 0 }, "the clock of a goes 0 ppm too fast"],
    [{ ...drift, partsPerMillion: 0, skewMs: -1500 }, "the clock of a is 1.5 s behind"],
    [
      { ...drift, partsPerMillion: 1, skewMs: 1 },
      "the clock of a is 0.001 s ahead and goes 1 ppm too fast",
    ],
  ];
  for (const [spec, words] of cases) assert.equal(describeFault(spec), words);
});

test("the fields of a fault have their type, whether they are required, and their choices", () => {
  const shown = fieldsOfFault("latency").map(({ name, type, isRequired, choices }) =>
    [name, type, isRequired, ...(choices ?? [])].join(" "),
  );
  assert.deepEqual(shown, [
    "link string true",
    "direction string false both toServer toClient",
    "latencyMs number true",
    "jitterMs number false",
  ]);
  assert.equal(fieldsOfFault("rpcError").find(({ name }) => name === "count")?.type, "number");
  refused({ kind: "pause", node: "" }, /expected at least 1 characters/);
  refused({ kind: "bandwidth", link: "a:b", bytesPerSecond: 0.5 }, /expected at least 1 /);
  for (const given of [null, []]) refused(given, /a fault is an object/);
});

test("a link is between members when it ends at one, and starts at one or at *", () => {
  const links = ["etcd-1:etcd-2", "*:etcd-2", "lnd-1:etcd-2", "etcd-1:etcd", "*:etcd"];
  const isBetweenMembers = (text: string) =>
    isPeerLink(parseLinkName(text) ?? { from: "", to: "" });
  assert.deepEqual(links.filter(isBetweenMembers), links.slice(0, 2));
});

test("a fault lasts more than 0 ms and at most 30 days, and 1,000 can be active", async () => {
  const clock = createVirtualClock();
  const board = quietBoard(recordingTargets().targets, clock);
  const spec = { kind: "etcdDown" } as const;
  const monthMs = 30 * 24 * 3600 * 1000;
  for (const forMs of [0, monthMs + 1, Number.NaN]) {
    await assert.rejects(board.inject(spec, { forMs }), /expected more than 0 and at most/);
  }
  for (const forMs of [0.5, monthMs]) await (await board.inject(spec, { forMs })).undo();
  assert.equal(clock.pending, 0);
  for (let count = 0; count < 1000; count++) await board.inject(spec);
  await assert.rejects(board.inject(spec), /1000 faults are already active/);
});
