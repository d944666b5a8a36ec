import assert from "node:assert/strict";
import { test } from "node:test";
import { CallError } from "./endpoints/endpoint.ts";
import { FakeDeployment, type FakeNode } from "./testing/fake-deployment.ts";
import { listMessages, useFreeze } from "./testing/plant.ts";

const denied = "ERROR: permission denied for table macaroondb_kv (SQLSTATE 42501)";

function createPostgresDeployment(): FakeDeployment {
  const lab = new FakeDeployment();
  for (const node of lab.nodes) node.config = { "db.backend": "postgres" };
  return lab;
}

/** Wakes each frozen leader. It answers its reads as `getError` says, and exits a second later. */
function deploy(getError: (node: FakeNode) => string | undefined): FakeDeployment {
  const lab = createPostgresDeployment();
  useFreeze(lab, (node) => {
    const error = getError(node);
    node.onRead = () => error !== undefined && Promise.reject(new CallError(error));
    lab.clock.setTimer(1000, () => {
      node.onRead = undefined;
      lab.kill(node);
    });
  });
  return lab;
}

const listFenceGaps = ({ notTested }: { notTested: readonly string[] }) =>
  notTested.filter((text) => text.includes("fence") && !text.includes("--postgres"));

test("a cluster whose database refuses every woken leader is fenced", async () => {
  const report = await deploy(() => denied).drill();
  assert.equal(report.status, "pass");
  assert.equal(
    listMessages(report, "pass").at(-1),
    "fenced: the database refused lnd-1 and lnd-2 after their replacement",
  );
  assert.deepEqual([listMessages(report, "warning"), listFenceGaps(report)], [[], []]);
});

test("a woken leader that can read fails the drill, and no other is woken", async () => {
  // The quick election ends before any probe of the frozen leader has timed out.
  for (const electionMs of [10_000, 100]) {
    const lab = Object.assign(
      deploy(() => undefined),
      { electionMs },
    );
    const report = await lab.drill();
    assert.equal(report.status, "fail");
    assert.deepEqual(listMessages(report, "fail"), [
      "not fenced: lnd-1 could still read its database after it was replaced",
      "split brain: lnd-1 and lnd-2 both served for 0.9 s",
    ]);
    assert.deepEqual(lab.commands, ["stop lnd-1", "restore lnd-1"]);
  }
});

test("a drill that fails for another reason keeps what it saw of the fence", async () => {
  const report = await Object.assign(
    deploy(() => denied),
    { restarts: false },
  ).drill();
  assert.match(listMessages(report, "fail").join(), /^lnd-1 does not answer/);
  assert.match(listMessages(report, "pass").join(), /refused lnd-1 after its replacement/);
});

test("a fence that holds for only one node fails, and is not called fenced", async () => {
  const report = await deploy(({ name }) => (name === "lnd-1" ? denied : undefined)).drill();
  assert.match(listMessages(report, "fail").join(), /^not fenced: lnd-2/);
  assert.doesNotMatch(listMessages(report, "pass").join(), /fenced/);
});

test("any other error proves nothing", async () => {
  for (const error of ["sql: database is closed", "permission denied", "(SQLSTATE 57P01)"]) {
    const report = await deploy(({ name }) => (name === "lnd-1" ? denied : error)).drill();
    assert.match(listMessages(report, "pass").join(), /refused lnd-1 after its replacement/);
    assert.deepEqual(
      [report.status, listFenceGaps(report)],
      ["inconclusive", ["the fence for lnd-2"]],
    );
  }
});

test("the fence is not tested if the frozen leader is killed", async () => {
  const lab = new FakeDeployment();
  useFreeze(lab, (node) => lab.kill(node));
  const report = await lab.drill();
  assert.deepEqual([report.status, listFenceGaps(report)], ["pass", ["the fence"]]);
});

test("a frozen leader that is killed as it wakes passes, and the report says what that hides", async () => {
  for (const [lab, namesWatchdog] of [
    [createPostgresDeployment(), true],
    [new FakeDeployment(), false],
  ] as const) {
    useFreeze(lab, (node) => lab.kill(node));
    const report = await lab.drill();
    assert.equal(report.status, "pass");
    assert.doesNotMatch(JSON.stringify(report.findings), /fence|watchdog/);
    const gaps = report.notTested.filter((text) => text.includes("woken leader"));
    assert.deepEqual(
      gaps.map((text) => text.includes("if a watchdog")),
      [namesWatchdog],
    );
  }
});

test("a leader that is killed without a freeze is not said to have woken", async () => {
  assert.doesNotMatch((await createPostgresDeployment().drill()).notTested.join(), /woken/);
});

test("a stopped process that is killed and restarted before a failing restore passes", async () => {
  const lab = createPostgresDeployment();
  lab.stop = (node) => {
    lab.freeze(node);
    lab.clock.setTimer(7000, () => lab.kill(node));
  };
  lab.restore = () => "exited with code 1";
  const report = await lab.drill();
  assert.equal(report.status, "pass");
  assert.match(
    listMessages(report, "warning").join(),
    /code 1, but the node had already restarted/,
  );
  assert.match(report.notTested.join(), /a frozen leader.*the fence.*if a watchdog/);
});

test("a read before the kill fails the drill, and the advice fits the database", async () => {
  for (const [backend, cause] of [
    ["etcd", /cannot be fenced/],
    ["postgres", /has no fence/],
  ] as const) {
    const lab = deploy(() => undefined);
    for (const node of lab.nodes) node.config = { "db.backend": backend };
    const { findings } = await lab.drill();
    assert.match(findings.find(({ status }) => status === "fail")?.likelyCause ?? "", cause);
  }
});

/** Partitions each leader from etcd. It outlasts its successor's start, and then exits. */
function partition(lab: FakeDeployment, exitMs: number, onRead?: FakeNode["onRead"]) {
  lab.stop = (node) => {
    lab.freeze(node);
    node.state = "SERVER_ACTIVE";
    node.onRead = onRead;
    lab.clock.setTimer(exitMs, () => {
      node.onRead = undefined;
      lab.kill(node);
    });
  };
  return lab.drill();
}

test("an unfenced leader that overlaps with its successor by itself fails the drill", async () => {
  const report = await partition(new FakeDeployment(), 20_000);
  assert.equal(report.status, "fail");
  assert.match(listMessages(report, "fail").join(), /not fenced: lnd-1 .*split brain/);
});

test("a split brain fails the drill although the old leader's reads fail, and no other is caused", async () => {
  for (const lab of [new FakeDeployment(), createPostgresDeployment()]) {
    const report = await partition(lab, 20_000, () => Promise.reject(new CallError("timeout")));
    assert.equal(report.status, "fail");
    assert.match(listMessages(report, "fail").join(), /^split brain: lnd-1 and lnd-2[^,]*$/);
    assert.equal(lab.commands.includes("stop lnd-2"), false);
  }
});

test("a partitioned leader that the fence refuses is no split brain", async () => {
  const refuse = () => Promise.reject(new CallError(denied));
  assert.equal((await partition(createPostgresDeployment(), 20_000, refuse)).status, "pass");
});

test("a woken leader that answers briefly is no pass unless the fence has refused it", async () => {
  for (const [backend, status] of [
    ["postgres", "inconclusive"],
    ["etcd", "fail"],
  ] as const) {
    const lab = deploy(() => "sql: database is closed");
    for (const node of lab.nodes) node.config = { "db.backend": backend };
    const report = await lab.drill();
    assert.equal(report.status, status);
    assert.match(listMessages(report, status).join(), /^split brain/);
  }
});

test("a leader that had closed its database when its successor served is no split brain", async () => {
  // lnd reports SERVER_ACTIVE for the 5 s in which it tries to resign.
  for (const [message, delayMs, status] of [
    ["cannot get macaroon: macaroon store is locked", 0, "pass"],
    ["sql: database is closed", 0, "pass"],
    ["sql: database is closed", 3000, "fail"],
  ] as const) {
    const lab = createPostgresDeployment();
    const reject = () => Promise.reject(new CallError(message));
    const report = await partition(lab, 20_000, () => lab.clock.sleep(delayMs).then(reject));
    assert.equal(report.status, status, message);
    assert.deepEqual(listFenceGaps(report), ["the fence"]);
  }
});
