import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { startEtcdTarget, targetName } from "../harness/etcd-target.ts";
import { freePorts, startLab } from "../harness/lab-command.ts";
import { longTtl } from "../harness/lab-leases.ts";
import { leaderlab } from "../harness/leaderlab.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

describe("leaderlab up --etcd", { timeout: 240_000 }, () => {
  test(`with --etcd the nodes use the given etcd (${targetName})`, async () => {
    using folder = temporaryFolder();
    await using etcd = await startEtcdTarget(folder.path);
    const url = `http://${etcd.address}`;
    await using up = leaderlab([
      "up",
      "--json",
      "--no-web",
      "--etcd",
      url,
      "--ttl",
      longTtl,
      ...freePorts,
    ]);
    const { etcdEndpoints, webUrl } = JSON.parse(await up.line(/"kind":"ready"/));
    assert.deepEqual([etcdEndpoints, webUrl], [[url], undefined]);
    await up.line(/"state":"SERVER_ACTIVE"/);
    const range = { key: Buffer.from("cluster-leader/"), rangeEnd: Buffer.from("cluster-leader0") };
    const { kvs } = await etcd.client.get({ ...range, sortOrder: "ascend", sortTarget: "create" });
    assert.equal(Buffer.from(kvs[0]?.value ?? []).toString(), "lnd-1");
    assert.deepEqual(await up.kill("SIGTERM"), { code: 0, signal: null });
  });

  test(`on an external etcd (${targetName}), links can be cut, but time and etcd cannot be controlled`, async () => {
    using folder = temporaryFolder();
    await using etcd = await startEtcdTarget(folder.path);
    await using lab = await startLab("--etcd", `http://${etcd.address}`, "--ttl", longTtl);
    await lab.ask("fault", "dropKeepAlives", "--link", "lnd-1:etcd");
    await lab.line(/"kind":"failover","from":"lnd-1","to":"lnd-2"/);
    assert.match((await lab.ask("invariants", "--verbose")).said, /^unknown {2}leaseKept: /m);
    const refusals: [string[], number, RegExp][] = [
      [["time", "pause"], 1, /time cannot be controlled with an external etcd/],
      [["stop", "etcd"], 2, /external etcd: stop and start it there/],
      [["fault", "rpcError", "--method", "Put", "--code", "UNAVAILABLE"], 2, /external etcd/],
    ];
    for (const [argv, expectedCode, words] of refusals) {
      const { code, said } = await lab.ask(...argv);
      assert.equal(code, expectedCode);
      assert.match(said, words);
    }
  });
});
