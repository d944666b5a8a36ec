import assert from "node:assert/strict";
import { test } from "node:test";
import { startCluster } from "@leaderlab/cluster-core";
import { Etcd3 } from "etcd3";

interface MemberList {
  readonly members: readonly { readonly clientURLs: readonly string[] }[];
}

const clientUrls = ({ members }: MemberList) => members.flatMap((one) => one.clientURLs).sort();

async function listOverJson(address: string): Promise<readonly string[]> {
  const reply = await fetch(`http://${address}/v3/cluster/member/list`, { method: "POST" });
  return clientUrls((await reply.json()) as MemberList);
}

async function listOverGrpc(address: string): Promise<readonly string[]> {
  const client = new Etcd3({ hosts: address });
  return clientUrls(await client.cluster.memberList({}).finally(() => client.close()));
}

for (const etcdMembers of [1, 3]) {
  test(`a member list of ${etcdMembers} names the caller's own link, over gRPC and JSON`, async () => {
    await using cluster = await startCluster({ nodes: 0, etcdMembers });
    const links = [await cluster.openProgramLink("a"), await cluster.openProgramLink("b")];
    for (const { endpoints, stats } of links) {
      const expected = endpoints.map((address) => `http://${address}`).sort();
      const address = endpoints.at(-1) ?? "";
      assert.deepEqual(stats?.(), { bytes: 0, acceptedConnections: 0, openConnections: 0 });
      // A member may not have applied the others' announcements of their URLs yet.
      await fetch(`http://${address}/v3/kv/range`, { method: "POST", body: '{"key":"YQ=="}' });
      assert.deepEqual(await listOverJson(address), expected);
      assert.deepEqual(await listOverGrpc(address), expected);
      assert.ok((stats?.().acceptedConnections ?? 0) >= 2);
    }
    const direct = cluster.etcdEndpoints.at(-1) ?? "";
    assert.deepEqual(await listOverJson(new URL(direct).host), cluster.etcdEndpoints.toSorted());
  });
}
