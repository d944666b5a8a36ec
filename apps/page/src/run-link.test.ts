import assert from "node:assert/strict";
import { test } from "node:test";
import { playgroundScenario, readLink, toStep, writeLink } from "./run-link.ts";

test("a link encodes the whole run and omits defaults", () => {
  const steps = [
    { atMs: 66_000, step: toStep({ verb: "cut", on: "lnd-1:etcd" }) },
    { atMs: 70_250, step: toStep({ verb: "kill", on: "lnd-2" }) },
    { atMs: 80_000, step: toStep({ verb: "slow", on: "lnd-2:etcd" }) },
    { atMs: 90_000, step: toStep({ verb: "heal", on: "lnd-1:etcd" }) },
    { atMs: 95_000, step: toStep({ verb: "heal", on: "slow.lnd-2:etcd" }) },
  ];
  const spec = { scenario: playgroundScenario(5, "90s"), seed: 7, steps };
  const link = writeLink(spec, 125_000);
  assert.equal(
    link,
    "nodes=5&ttl=90s&seed=7&do=66s.cut.lnd-1:etcd,70250ms.kill.lnd-2,80s.slow.lnd-2:etcd,90s.heal.lnd-1:etcd,95s.heal.slow.lnd-2:etcd&at=125s",
  );
  assert.deepEqual(readLink(`#${link}`), { spec, atMs: 125_000, problems: [] });
  assert.equal(writeLink({ scenario: playgroundScenario(), seed: 1, steps: [] }), "seed=1");
});

test("a link says how many members etcd has, and what was done to them", () => {
  const steps = [
    { atMs: 20_000, step: toStep({ verb: "cut", on: "*:etcd-2" }) },
    { atMs: 30_000, step: toStep({ verb: "kill", on: "etcd-1" }) },
  ];
  const spec = { scenario: playgroundScenario(3, "60s", 3), seed: 1, steps };
  const link = writeLink(spec);
  assert.equal(link, "members=3&seed=1&do=20s.cut.*:etcd-2,30s.kill.etcd-1");
  assert.deepEqual(readLink(`#${link}`).spec, spec);
});

test("invalid parts of a link are reported, and the rest applies", () => {
  const { spec, problems } = readLink(
    "#nodes=99&colour=red&do=5s.explode.lnd-1,6s.kill.lnd-1&ttl=long",
  );
  assert.deepEqual(problems, [
    "colour is not a known parameter",
    "nodes=99 is not a number up to 12",
    "ttl=long is not a duration such as 66s",
    "do=5s.explode.lnd-1 is not a valid action",
  ]);
  assert.deepEqual(spec.steps, [{ atMs: 6000, step: { kill: "lnd-1" } }]);
});

test("an empty link is three nodes behind a proxy, with probes, invoices and no supervisor", () => {
  const scenario = {
    version: 3,
    nodes: 3,
    ttl: "60s",
    startsNodes: true,
    supervised: false,
    proxy: true,
    probes: true,
    invoices: "2s",
    peers: [],
    channels: [],
    steps: [],
    expect: [],
  };
  assert.deepEqual(readLink(""), {
    spec: { scenario, seed: 1, steps: [] },
    atMs: undefined,
    problems: [],
  });
});

test("each number of a link has its bounds", () => {
  for (const [name, least, most] of [
    ["nodes", 1, 12],
    ["members", 1, 7],
    ["peers", 0, 2],
    ["seed", 0, 1e9],
  ] as const) {
    for (const value of [least, most]) assert.deepEqual(readLink(`${name}=${value}`).problems, []);
    for (const value of [least - 1, most + 1, 1.5]) {
      assert.deepEqual(readLink(`${name}=${value}`), {
        ...readLink(""),
        problems: [`${name}=${value} is not a number up to ${most}`],
      });
    }
  }
});

test("a TTL becomes whole seconds from 2 to 600", () => {
  assert.deepEqual(
    ["1s", "2499ms", "2500ms", "599500ms", "1h", "long"].map(
      (ttl) => readLink(`ttl=${ttl}`).spec.scenario.ttl,
    ),
    ["2s", "2s", "3s", "600s", "600s", "60s"],
  );
});

test("a link is written as it was read", () => {
  for (const link of [
    "members=2&peers=1&seed=0&at=0s",
    "seed=1&do=1s.stop.lnd-1,2s.start.lnd-1,3s.pause.lnd-2,4s.resume.lnd-2",
    "seed=1&do=1s.cut.etcd,1001ms.slow.etcd.500,3s.pay.lnd:bob:99999999",
  ]) {
    const { spec, atMs } = readLink(link);
    assert.equal(writeLink(spec, atMs), link);
  }
});

test("an action needs a time, a valid target and a payable amount", () => {
  for (const action of [
    "soon.kill.lnd-1",
    "1s.kill",
    "1s.mute.etcd",
    "1s.pay.a:b:0",
    "1s.pay.a:b:100000000",
  ]) {
    const { spec, problems } = readLink(`do=${action}`);
    assert.deepEqual([spec.steps, problems], [[], [`do=${action} is not a valid action`]]);
  }
  assert.throws(() => toStep({ verb: "mute", on: "etcd" }), /mute cannot happen to etcd/);
});

test("times beyond the length of a simulation are reported and ignored", () => {
  const { atMs, spec, problems } = readLink("do=5s.kill.lnd-1,999h.kill.lnd-2&at=99999999s");
  assert.deepEqual([atMs, spec.steps.length], [undefined, 1]);
  assert.deepEqual(problems, [
    "do=999h.kill.lnd-2 is too late: a simulation lasts at most 2 hours",
    "at=99999999s is too late: a simulation lasts at most 2 hours",
  ]);
  assert.equal(readLink("at=2h").atMs, 7_200_000);
});

test("a link carries the fence and the watchdog, which needs a long enough TTL", () => {
  const link = "postgres=1&fence=1&watchdog=1&seed=1";
  assert.equal(writeLink(readLink(link).spec), link);
  assert.deepEqual(readLink("fence=0&watchdog=0"), readLink(""));
  const { spec, problems } = readLink("ttl=6s&watchdog=1");
  assert.equal(spec.scenario.watchdog, undefined);
  assert.match(problems.join(), /ttl=10s/);
});
