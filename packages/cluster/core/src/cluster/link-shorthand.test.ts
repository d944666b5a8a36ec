import assert from "node:assert/strict";
import { test } from "node:test";
import { faultKinds, faultNames } from "@leaderlab/cluster-faults";
import { startCluster } from "./cluster.ts";

test("a link has a method for each kind of fault on links, which injects it until its scope ends", async () => {
  await using cluster = await startCluster({ runtime: "memory", seed: 1, nodes: 1 });
  const link = cluster.link("lnd-1", "etcd");
  assert.equal(link.name, "lnd-1:etcd");
  const kinds = faultNames.filter((kind) => faultKinds[kind].on === "link");
  assert.deepEqual(
    Object.keys(link).filter((name) => name !== "name"),
    kinds.map((kind) => (kind === "blackhole" ? "partition" : kind)),
  );
  {
    await using slow = await link.latency({ latencyMs: 20, direction: "toServer" }, { forMs: 500 });
    await using cut = await link.partition();
    assert.deepEqual(
      [slow.spec, cut.spec],
      [
        { kind: "latency", link: "lnd-1:etcd", latencyMs: 20, direction: "toServer" },
        { kind: "blackhole", link: "lnd-1:etcd" },
      ],
    );
    assert.equal(slow.remainingMs, 500);
    assert.deepEqual(cluster.faults, [slow, cut]);
  }
  assert.deepEqual(cluster.faults, []);
});

test("faults that are impossible on a link are refused by name", async () => {
  await using cluster = await startCluster({ runtime: "memory", seed: 1, nodes: 1 });
  await assert.rejects(cluster.link("lnd-1", "etcd").latency({ latencyMs: -1 }), /latencyMs/);
  await assert.rejects(cluster.link("lnd-1", "no where").reset(), /FROM:TO/);
  for (const [from, to] of [
    ["client", "etcd"],
    ["lnd-2", "etcd"],
    ["lnd-1", "lnd-2"],
    ["proxy", "lnd-1"],
  ] as const) {
    const message = new RegExp(`unknown link ${from}:${to}; in memory the links are NODE:etcd`);
    await assert.rejects(cluster.link(from, to).partition(), message);
  }
  await using _every = await cluster.link("*", "etcd").partition();
});

test("an unknown link's message mentions the links between etcd's members, if it has several", async () => {
  for (const runtime of ["memory", "sockets"] as const) {
    for (const etcdMembers of [1, 3]) {
      await using cluster = await startCluster({ runtime, nodes: 0, etcdMembers });
      await assert.rejects(cluster.link("etcd1", "etcd2").partition(), ({ message }: Error) => {
        assert.match(message, /^unknown link etcd1:etcd2; /);
        assert.equal(message.endsWith("such as etcd-1:etcd-2"), etcdMembers > 1, message);
        return true;
      });
    }
  }
});
