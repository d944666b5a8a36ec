import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { lightning } from "@leaderlab/proto/lnd";
import type { Call } from "@leaderlab/rpc";
import { parseLndConfig } from "../config/config.ts";
import {
  OverrideError,
  type OverrideSettings,
  parseOverrides,
} from "../config/override-settings.ts";
import { SimulationOverrides } from "./simulation-overrides.ts";

const { signal } = new AbortController();

const plainNode = parseLndConfig(["--bitcoin.regtest"]);
assert.ok(plainNode.outcome === "config");
const noOverrides = plainNode.config.knobs;

function knobsWith(settings: Partial<OverrideSettings>) {
  const clock = createVirtualClock();
  return { clock, knobs: new SimulationOverrides({ ...noOverrides, ...settings }, clock) };
}

/** The state of a promise: pending, or how it settled. */
async function getStatus(promise: Promise<unknown>): Promise<string> {
  const settled = promise.then(
    () => "resolved",
    (error: Error) => error.message,
  );
  await new Promise(setImmediate);
  return Promise.race([settled, Promise.resolve("waits")]);
}

const makeCall = (signal: AbortSignal, setupValues: readonly string[] = []) =>
  ({ method: lightning.methods.GetInfo, signal, metadata: () => setupValues }) as unknown as Call;

test("a node that is held in a state continues when it is released", async () => {
  const { knobs } = knobsWith({ holdIn: "LOCKED" });
  let held = 0;
  const leaving = knobs.beforeLeaving("LOCKED", signal, () => {
    held += 1;
  });
  assert.equal(await getStatus(leaving), "waits");
  knobs.update({ migrationMs: 5 });
  assert.equal(await getStatus(leaving), "waits");
  knobs.update({ holdIn: null });
  assert.equal(await getStatus(leaving), "resolved");
  assert.equal(held, 1);
  assert.equal(await getStatus(knobs.beforeLeaving("UNLOCKED", signal, assert.fail)), "resolved");
});

test("a held node stops when it is asked to", async () => {
  const { knobs } = knobsWith({ holdIn: "LOCKED" });
  const stopping = new AbortController();
  const leaving = knobs.beforeLeaving("LOCKED", stopping.signal, () => {});
  stopping.abort(new Error("stopped"));
  assert.equal(await getStatus(leaving), "stopped");
});

test("a node can be delayed in one state, and fail in another", async () => {
  const { clock, knobs } = knobsWith({ stateDelayMs: { UNLOCKED: 100 }, failIn: "RPC_ACTIVE" });
  const leaving = knobs.beforeLeaving("UNLOCKED", signal, assert.fail);
  clock.advance(99);
  assert.equal(await getStatus(leaving), "waits");
  clock.advance(1);
  assert.equal(await getStatus(leaving), "resolved");
  const failing = knobs.beforeLeaving("RPC_ACTIVE", signal, assert.fail);
  assert.equal(await getStatus(failing), "made to fail in RPC_ACTIVE by --sim.fail-in");
});

test("a call's delay is looked up by method, by service and method, or for all; null hangs until the client gives up", async () => {
  const { clock, knobs } = knobsWith({ callDelayMs: { "*": 10, "Lightning.GetInfo": 50 } });
  const late = knobs.beforeCall(makeCall(signal)) ?? assert.fail();
  clock.advance(49);
  assert.equal(await getStatus(late), "waits");
  clock.advance(1);
  assert.equal(await getStatus(late), "resolved");
  assert.equal(knobs.beforeCall(makeCall(signal, ["true"])), undefined, "the lab's own call");
  const client = new AbortController();
  knobs.update({ callDelayMs: { GetInfo: null } });
  const hanging = knobs.beforeCall(makeCall(client.signal)) ?? assert.fail();
  clock.advance(1_000_000);
  assert.equal(await getStatus(hanging), "waits");
  client.abort(new Error("gave up"));
  assert.equal(await getStatus(hanging), "gave up");
  knobs.update({ callDelayMs: { GetState: null } });
  assert.equal(knobs.beforeCall(makeCall(signal)), undefined);
});

const network = ["--bitcoin.regtest", "--bitcoin.node=nochainbackend", "--lnddir=/nowhere"];

test("the flags set the initial values", () => {
  const outcome = parseLndConfig([
    ...network,
    "--sim.hold-in=UNLOCKED",
    "--sim.delay=UNLOCKED:2s",
    "--sim.delay=RPC_ACTIVE:1m",
    "--sim.migration-time=90s",
    "--sim.synced-to-chain",
    "--sim.block-height=7",
    "--sim.rpc-delay=GetInfo:250ms",
    "--sim.rpc-delay=*:hang",
    "--sim.withhold-replies=Router.SendPaymentV2",
  ]);
  assert.ok(outcome.outcome === "config");
  assert.deepEqual(outcome.config.knobs, {
    ...noOverrides,
    holdIn: "UNLOCKED",
    stateDelayMs: { UNLOCKED: 2000, RPC_ACTIVE: 60_000 },
    migrationMs: 90_000,
    syncedToChain: true,
    blockHeight: 7,
    callDelayMs: { GetInfo: 250, "*": null },
    withholdReplies: "Router.SendPaymentV2",
  });
});

test("an invalid flag is refused with the allowed values", () => {
  const refusals = [
    [
      "--sim.delay=SLEEPING:2s",
      /invalid value "SLEEPING:2s" for --sim.delay: STATE must be one of/,
    ],
    ["--sim.delay=LOCKED", /invalid value "LOCKED" for --sim.delay: time: invalid duration ""/],
    ["--sim.withhold-replies=SendPaymentV3", /expected the name of an lnd method/],
    ["--sim.migration-time=-1s", /the duration must not be negative/],
    ["--sim.rpc-delay=/x:1s", /METHOD must be a name such as GetInfo or Lightning.GetInfo, or \*/],
  ] as const;
  for (const [flag, text] of refusals) {
    const outcome = parseLndConfig([...network, flag]);
    assert.ok(outcome.outcome === "exit", flag);
    assert.match(outcome.stderr.join("\n"), text);
    assert.equal(outcome.exitCode, 1);
  }
});

test("changes from outside are checked by name and value", () => {
  const changes = { holdIn: null, stateDelayMs: { LOCKED: 5 }, callDelayMs: { "*": null } };
  assert.deepEqual(parseOverrides(changes), changes);
  const refusals = [
    [[], /overrides must be an object with any of these keys: holdIn, /],
    [{ hold: "LOCKED" }, /unknown override hold; expected one of holdIn, /],
    [{ holdIn: "SLEEPING" }, /holdIn takes null or one of NON_EXISTING, /],
    [{ stateDelayMs: { LOCKED: -1 } }, /stateDelayMs takes an object of milliseconds/],
    [{ blockHeight: 1.5 }, /blockHeight takes null or a whole number/],
  ] as const;
  for (const [json, message] of refusals) {
    assert.throws(
      () => parseOverrides(json),
      (error) => error instanceof OverrideError && message.test(error.message),
    );
  }
});

test("durations go from 0 to a day, and heights from 0 to 2^32 - 1", () => {
  const day = 86_400_000;
  for (const valid of [
    { migrationMs: 0, blockHeight: 0, holdIn: null },
    { migrationMs: day, blockHeight: 2 ** 32 - 1, syncedToChain: true },
    { stateDelayMs: { LOCKED: 1 }, callDelayMs: { GetInfo: null, "*": 1 }, blockHeight: null },
  ]) {
    assert.deepEqual(parseOverrides(valid), valid);
  }
  for (const invalid of [
    ...[-1, day + 1, "1"].map((migrationMs) => ({ migrationMs })),
    ...[-1, 2 ** 32, 0.5].map((blockHeight) => ({ blockHeight })),
    ...[null, [], 1, { LOCKED: -1 }, { OPEN: 1 }].map((stateDelayMs) => ({ stateDelayMs })),
    ...[[], { GetInfo: -1 }].map((callDelayMs) => ({ callDelayMs })),
  ]) {
    assert.throws(() => parseOverrides(invalid), / takes /, JSON.stringify(invalid));
  }
});
