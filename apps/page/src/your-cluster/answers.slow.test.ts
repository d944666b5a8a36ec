import assert from "node:assert/strict";
import { test } from "node:test";
import {
  type Answer,
  answerFailover,
  answerProbe,
  answerSplitBrain,
  describeConflict,
  selectStates,
  weighLease,
} from "./answers.ts";
import { type ClusterForm, exampleForm } from "./cluster-link.ts";
import { judgeProbe } from "./judge-probe.ts";
import { readForm } from "./read-form.ts";

const format = ({ lead, rest, fix = "no fix" }: Answer) => `${lead}. ${rest} | ${fix}`;
const failover = async (changes: Partial<ClusterForm>) => {
  const { settings, tables } = await readForm({ ...exampleForm, probe: "", ...changes });
  return answerFailover(settings, tables);
};
const read = async (changes: Partial<ClusterForm>) =>
  (await readForm({ ...exampleForm, probe: "", ...changes })).settings;

for (const [probe, expected] of [
  [exampleForm.probe, /^Yes\. It passes only on a leader that serves\. \| no fix$/],
  ["lncli state | grep -q ACTIVE", /^No\. .*RPC_ACTIVE.*PROBE012.*only SERVER_ACTIVE/],
  ["lncli getinfo", /^Yes, with a caveat\. .*PROBE010/],
  ["httpGet: { path: /v1/state, port: rest, scheme: HTTPS }", /^No, it sends clients to standbys/],
  ['{"readinessProbe": {"tcpSocket": {"port": 10009}}}', /^No, it sends clients to standbys/],
  ["\uFEFF  readinessProbe:\r\n    httpGet: { path: /v1/state, port: 8080 }", /^No\. /],
  ["./my-probe", /^Unknown\. .*leaderlab check/],
  [" ", /^No\. Without a probe/],
] as const) {
  test(`the answer for the probe ${JSON.stringify(probe)} is the verdict of \`check\``, async () => {
    const answer = answerProbe(await judgeProbe(probe));
    assert.match(format(answer), expected);
    assert.match(answer.rest, /^[A-Z].*\.$/);
  });
}

const toExec = (shell: string, script: string) =>
  `exec: { command: ${JSON.stringify([shell, "-c", script])} }`;
const curlProbe = toExec(
  "sh",
  "curl -fks --max-time 1 https://localhost:8080/v1/state | grep -q SERVER_ACTIVE",
);

test("a probe that cannot run in lnd's image fails in every state", async () => {
  for (const probe of [
    curlProbe,
    // With curl, this one would pass on a standby, which is a finding too.
    toExec("sh", "curl -fks https://localhost:8080/v1/state"),
    toExec("dash", "set -o pipefail; timeout 1 lncli state | grep -q SERVER_ACTIVE"),
  ]) {
    const states = selectStates((await judgeProbe(probe)) ?? assert.fail());
    assert.deepEqual(new Set(states.map(({ verdict }) => verdict)), new Set(["no"]), probe);
    assert.deepEqual(
      states.filter(({ isWrong }) => isWrong).map(({ state }) => state),
      ["SERVER_ACTIVE"],
    );
  }
});

test("a probe is judged in the image of the chosen release", async () => {
  const readRule = async (version: string) =>
    (await readForm({ ...exampleForm, probe: curlProbe, version })).probe?.finding?.rule;
  assert.equal(await readRule("0.22"), "PROBE004");
  assert.notEqual(await readRule("0.20"), "PROBE004");
});

test("no states are shown for a probe that hides the error of its missing program", async () => {
  const probe = await judgeProbe(
    toExec("sh", "curl -sk https://localhost:8080/v1/state; [ $? -ne 7 ]"),
  );
  assert.equal(probe?.finding?.rule, "PROBE004");
  assert.deepEqual(selectStates(probe), []);
});

test("the fix for a missing program uses lncli as it says, and raises no finding", async () => {
  const { fix = "" } = answerProbe(await judgeProbe(curlProbe));
  const [, command = "", timeout] =
    /^Use lncli.*?: (.*lncli.*)\. Set (timeoutSeconds: \d+)\.$/.exec(fix) ?? assert.fail(fix);
  const fixed = answerProbe(await judgeProbe(`${toExec("sh", command)}\n${timeout}`));
  assert.deepEqual([fixed.lead, fixed.fix], ["Yes", undefined]);
});

test("a failover has the bound that `timing` prints, plus the lag of the user's probe", async () => {
  const probe =
    "exec: { command: [sh, -c, lncli state | grep -q SERVER_ACTIVE] }\nperiodSeconds: 30";
  assert.match(format(await failover({ probe })), /^Up to 95\.5 s .* up to 31 s/);
  assert.match(format(await failover({ takeover: "600.2" })), /^Up to 690\.7 s/);
});

test("the answer on split brain names the worse fault, and the safeguards that apply", async () => {
  for (const [conf, expected] of [
    ["", /^Yes, for up to 202\.2 s in a partition.*the watchdog/],
    ["cluster.leader-session-ttl=180\nhealthcheck.leader.interval=45s", /127\.2 s in a partition/],
    ["db.backend=postgres", /^Yes, for up to 60\.1 s after a freeze.*watchdog/],
    ["cluster.leader-session-ttl=9", /watchdog.* up to 0\.5 s/],
    ["healthcheck.leader.attempts=0", /^Yes, forever.*\| Set healthcheck\.leader\.attempts=1\. /],
  ] as const) {
    assert.match(format(answerSplitBrain(await read({ conf }))), expected);
  }
});

test("another lease has the downtime and the safe etcd outage that `timing` prints for it", async () => {
  assert.deepEqual(weighLease(await read({}), 30), {
    harm: { downtime: { ms: 35_500, bound: "upper" }, splitBrain: { ms: 242_200, bound: "upper" } },
    safeOutageMs: 12_000,
  });
});

test("a conflict is named as `timing` names it, also one that remains once the check is on", async () => {
  for (const [conf, ttlSeconds, expected] of [
    ["", 65, /^These settings conflict: .* 65 s, but .* 65 s/],
    ["", 66, /^These settings do not conflict/],
    ["healthcheck.leader.attempts=0", 60, /^With 1 attempt, these settings conflict/],
  ] as const) {
    assert.match(describeConflict(await read({ conf }), ttlSeconds).text, expected);
  }
});

test("on Postgres, the answers add the times that `timing --handover` prints", async () => {
  const settings = await read({ conf: "db.backend=postgres\ncluster.leader-session-ttl=45" });
  assert.match(
    format(answerFailover(settings, "key-value")),
    /handover.* 5\.5 s, and a lost machine 53\.5 s\./,
  );
  assert.match(
    format(answerSplitBrain(settings)),
    /then lasts up to 0\.5 s after a freeze\. A paused virtual machine/,
  );
  assert.doesNotMatch(format(await failover({})), /handover/);
});

test("a split brain's length comes with the caveat for its database", async () => {
  const caveat = async (conf: string) => answerSplitBrain(await read({ conf })).caveat ?? "";
  assert.match(await caveat("cluster.leader-session-ttl=180"), /These times allow 200 s/);
  assert.match(await caveat("db.backend=postgres"), /Postgres is unreachable/);
});

test("the failover's caveat depends on the tables that lnd.conf selects", async () => {
  const caveat = async (conf: string) => (await failover({ conf })).caveat ?? "";
  assert.match(await caveat("db.backend=postgres"), /these key-value tables.*minutes/);
  assert.match(await caveat("db.backend=etcd"), /data in etcd.*minutes/);
  assert.match(await caveat("db.backend=postgres\ndb.use-native-sql=true"), /^With native SQL/);
});
