import assert from "node:assert/strict";
import { test } from "node:test";
import { startLab } from "../start-lab.ts";

const lndFlags = ["--db.use-native-sql"];

test("a lab on Postgres accepts native SQL for its nodes, and its peers stay on bolt", async (t) => {
  const { mock } = t.mock.method(process, "emitWarning", () => {});
  await using lab = await startLab({
    web: false,
    db: "postgres",
    lndFlags: [...lndFlags, "--maxbackoff=1m"],
  });
  assert.deepEqual(
    mock.calls.map((call) => call.arguments[0]),
    ["--maxbackoff is an lnd flag that has no effect here."],
  );
  await lab.addPeer("bob");
  await lab.setNode("lnd-1", { alias: "shop" });
  await assert.rejects(lab.setNode("alice", { lndFlags }), /native SQL with bolt backend$/);
});

test("a lab refuses the flags that lnd refuses with the database of its nodes", async () => {
  for (const [options, message] of [
    [{ lndFlags, nodes: 0 }, /rejects its flags: failed to load config: [\w ]+ bolt backend$/],
    [{ lndFlags, db: "etcd" }, /`db: "postgres"`.* native SQL with etcd backend$/],
    [{ lndFlags: ["--db.no-graph-cache"], db: "postgres" }, /rejects its flags: .*'postgres'$/],
  ] as const) {
    await assert.rejects(startLab(options), message);
  }
});

test("setNode cannot change the database, and says which one the lab needs", async () => {
  await using lab = await startLab({ web: false });
  await assert.rejects(lab.setNode("lnd", { lndFlags }), /lab has .*postgres.* bolt backend$/);
});
