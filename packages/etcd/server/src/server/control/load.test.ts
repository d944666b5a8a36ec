import assert from "node:assert/strict";
import { test } from "node:test";
import { cluster } from "@leaderlab/proto/etcd";
import { embeddedEtcd } from "../../testing/embedded-etcd.ts";

test("a server that loads another's dump still advertises its own address", async () => {
  await using other = await embeddedEtcd();
  await using own = await embeddedEtcd();
  own.etcd.load(other.etcd.dump());
  const { members } = await own.client.unary(cluster.methods.MemberList, {});
  assert.deepEqual(
    members.map(({ clientURLs }) => clientURLs),
    [[own.etcd.endpoint]],
  );
  assert.ok(own.etcd.dump().includes(`"${own.etcd.endpoint}"`), "so does its next dump");
});
