import assert from "node:assert/strict";
import { test } from "node:test";
import { runAt } from "../testing/fake-terminal.ts";

for (const command of [["up"], ["up", "--detach"], ["proxy", "--node=a=127.0.0.1:1"]]) {
  const run = (...flags: readonly string[]) => runAt([...command, ...flags]);

  test(`${command.join(" ")} takes etcd's password only from a variable`, async () => {
    for (const flags of [
      ["--etcd=127.0.0.1:1", "--etcd-user=lnd:hunter2"],
      ["--etcd=http://lnd:hunter2@127.0.0.1:1"],
    ]) {
      const { ending, stderr } = await run(...flags);
      assert.deepEqual(ending, { code: 2 });
      assert.match(stderr, /process\s+list.*ETCDCTL_PASSWORD/s);
      assert.doesNotMatch(stderr, /hunter2/);
    }
    const { stderr } = await run("--etcd=127.0.0.1:1", "--etcd-user=lnd");
    assert.match(stderr, /no\s+password.*ETCDCTL_PASSWORD/s);
  });

  test(`${command.join(" ")} refuses an etcd user without an etcd`, async () => {
    assert.match((await run("--etcd-user=lnd")).stderr, /--etcd-user requires --etcd/);
  });
}
