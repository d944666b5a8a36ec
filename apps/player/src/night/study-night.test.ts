import assert from "node:assert/strict";
import { test } from "node:test";
import { worstHarm } from "@leaderlab/cluster/state";
import { exampleNight, type Night, readNightLink, writeNightLink } from "./night.ts";
import type { NightTry } from "./night-report.ts";
import { studyNight } from "./study-night.ts";

/** A night at one moment, up to its best line. */
async function study(changes: Partial<Night>) {
  const tries: NightTry[] = [];
  for await (const progress of studyNight({
    ...exampleNight,
    nodes: "2",
    tries: "1",
    ...changes,
  })) {
    if (progress.kind === "try") tries.push(progress.played);
    if (progress.kind !== "remedy") continue;
    return {
      ...progress.remedy,
      before: worstHarm(tries),
      after: worstHarm(progress.remedy.tries),
    };
  }
  assert.fail("no line helps");
}

const firstAnswer = async (changes: Partial<Night>) =>
  (await studyNight({ ...exampleNight, ...changes }).next()).value;

test("a shorter lease helps against a crash, at the price of two leaders when a link is cut", async () => {
  const { newLine, before, after, prices } = await study({ broke: "kill", seconds: "5" });
  assert.equal(newLine, "cluster.leader-session-ttl=30");
  assert.ok(before.noInvoiceMs > 60_000 && after.noInvoiceMs < 45_000);
  assert.equal(before.twoLeadersMs, 0);
  assert.ok(
    before.wrongTrafficMs > 20_000 && before.wrongTrafficMs < 32_000,
    "three probes must fail",
  );
  assert.ok(
    prices.some(({ kind, incident }) => kind === "twoLeadersMs" && /cut off/.test(incident)),
  );
});

test("a probe that standbys pass is the line to change", async () => {
  const conf = "cluster.leader-session-ttl=15\nhealthcheck.leader.interval=5s";
  const { newLine, before, after } = await study({ conf, probe: "lncli state", broke: "stop" });
  assert.equal(newLine, exampleNight.probe);
  assert.equal(before.wrongTrafficMs, Number.POSITIVE_INFINITY);
  assert.ok(after.wrongTrafficMs < 32_000);
});

test("what cannot be played is refused at its field", async () => {
  for (const [field, value, words] of [
    ["conf", "alias=a\ncluster.leader-ttl=5", /line 2: .*cluster\.leader-ttl/],
    ["conf", "cluster.leader-session-ttl=9999", /from 2 to 600/],
    ["probe", "/opt/check", /no other program/],
    ["seconds", "1e9", /1 to 900/],
    ["broke", "constructor", /Choose/],
    ["broke", "member", /With one member/],
  ] as const) {
    const answer = await firstAnswer({ [field]: value });
    assert.ok(answer?.kind === "refused" && answer.field === field, value);
    assert.match(answer.message, words);
  }
});

test("a database that is not simulated is named", async () => {
  assert.match(
    JSON.stringify(await firstAnswer({ conf: "db.backend=postgres" })),
    /in etcd, not postgres/,
  );
});

test("a link has the settings, and no other line of lnd.conf", () => {
  const night = {
    ...exampleNight,
    conf: "cluster.leader-session-ttl=30",
    probe: "a && b # c",
    nodes: "2",
  };
  const link = writeNightLink({ ...night, conf: `db.etcd.pass=secret\r\n${night.conf}\r\n` });
  assert.deepEqual(readNightLink(`#${link}`), night);
});
