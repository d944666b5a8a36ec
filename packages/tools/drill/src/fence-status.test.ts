import assert from "node:assert/strict";
import { test } from "node:test";
import type { FenceStatus } from "./model.ts";
import { FakeDeployment } from "./testing/fake-deployment.ts";
import { listMessages } from "./testing/plant.ts";

const stray = "it owns the schema future, which is outside the fence";
const untried = "no node has taken over with this login yet";

/** Returns a deployment whose fence follows its leader. `change` edits each status that the drill reads. */
function deploy(change: (status: FenceStatus, stops: number) => FenceStatus | undefined) {
  const lab = new FakeDeployment();
  for (const node of lab.nodes) node.config = { "db.backend": "postgres" };
  lab.readFence = async () => {
    const logins = lab.nodes.map(({ name, state }) => ({
      login: name.replace("-", "_"),
      holdsFence: state === "SERVER_ACTIVE",
      problem: undefined,
      remedy: undefined,
    }));
    return change({ version: 3, logins }, lab.commands.length);
  };
  return lab;
}

const withProblem = (status: FenceStatus, problem: string): FenceStatus => ({
  ...status,
  logins: status.logins.map((row, index) => (index ? { ...row, problem, remedy: "Do it." } : row)),
});

test("a fence whose status stays clean passes, although a login had never led", async () => {
  const lab = deploy((status, stops) => (stops === 0 ? withProblem(status, untried) : status));
  const report = await lab.drill();
  assert.equal(report.status, "pass");
  assert.match(listMessages(report, "pass").join(), /the fence's status has no problem/);
  assert.doesNotMatch(report.notTested.join(), /--postgres/);
});

test("a problem in the status fails the drill before anything is stopped", async () => {
  const lab = deploy((status) => withProblem(status, stray));
  const { status, findings } = await lab.drill();
  assert.deepEqual([status, lab.commands], ["fail", []]);
  const { message, repair } = findings.at(-1) ?? assert.fail();
  assert.deepEqual([message, repair], [`the fence has a problem with lnd_2: ${stray}`, "Do it."]);
});

test("a problem that a takeover causes, or that is left at the end, fails it too", async () => {
  for (const [problem, fromStop, stops] of [
    [stray, 1, 1],
    [untried, 0, 2],
  ] as const) {
    const lab = deploy((status, count) =>
      count >= fromStop ? withProblem(status, problem) : status,
    );
    assert.deepEqual([(await lab.drill()).status, lab.commands.length], ["fail", stops]);
  }
});

test("a database without a fence fails", async () => {
  const report = await deploy(() => undefined).drill();
  assert.deepEqual(listMessages(report, "fail"), ["the database of --postgres has no fence"]);
});

test("a status that proves nothing is inconclusive", async () => {
  const unreadable = () => assert.fail("password authentication failed");
  const unmoved = (status: FenceStatus) => ({
    ...status,
    logins: status.logins.map((row, index) => ({ ...row, holdsFence: index === 0 })),
  });
  for (const [change, expected] of [
    [(status: FenceStatus) => ({ ...status, version: 2 }), /^version 2 of the fence/],
    [unreadable, /could not be read: password authentication failed/],
    [unmoved, /lnd_1 still holds the fence/],
  ] as const) {
    const report = await deploy(change).drill();
    assert.equal(report.status, "inconclusive");
    assert.match(listMessages(report, "inconclusive").join(), expected);
  }
});

test("without --postgres, a pass says that the status was not read", async () => {
  const lab = Object.assign(
    deploy(() => undefined),
    { readFence: undefined },
  );
  assert.match((await lab.drill()).notTested.join(), /the fence's status \(pass --postgres\)/);
});
