import assert from "node:assert/strict";
import { test } from "node:test";
import type { Peer } from "@leaderlab/cluster";
import { startMemoryCluster } from "@leaderlab/cluster/memory";
import { type BannerFacts, renderBanner } from "./banner.ts";
import { createStyle } from "./style.ts";

test("the banner mentions a feature only when the playground has it", async () => {
  await using cluster = await startMemoryCluster({ seed: 1, nodes: 1, proxy: {} });
  const withProxy = cluster.snapshot();
  const snapshot = { ...withProxy, proxy: null, time: { ...withProxy.time, speed: 1 } };
  const url = "http://127.0.0.1:5170/";
  const plain = {
    version: "1",
    readyInMs: 1,
    snapshot,
    webUrl: url,
    apiUrl: url,
    peers: [],
    isOwnEtcd: true,
    isOwnPostgres: true,
    electionPrefix: "leader",
    hasKeys: false,
  };
  const bob = {
    name: "bob",
    restAddress: "bob:1",
    rpcAddress: "bob:2",
    tlsCertPath: "/bob/tls.cert",
  } as Peer;
  const features: readonly (readonly [Partial<BannerFacts>, RegExp])[] = [
    [{ peers: [bob] }, /: not in the cluster/],
    [{ peers: [bob] }, /--lnddir=\/bob --rpcserver=bob:2 payinvoice/],
    [{ webUrl: undefined }, /API +http:\S+\/api\//],
    [{ hasKeys: true }, /o opens the page, k kills the leader/],
    [{ isOwnEtcd: false }, /an external etcd runs in real time/],
    [{ apiUrl: "http://127.0.0.1:1/" }, /leaderlab time pause --api /],
    [{ snapshot: withProxy }, /Proxy +https:/],
    [{ snapshot: { ...snapshot, postgres: "dsn" } }, /State +dsn/],
    [{ snapshot: { ...snapshot, nodes: [] } }, /No nodes.*api\/programs/s],
    [{ snapshot: { ...snapshot, time: { ...snapshot.time, speed: 0 } } }, /Time +stopped/],
    [{ snapshot: { ...snapshot, time: { ...snapshot.time, speed: 2 } } }, /× real time/],
  ];
  const style = createStyle(false);
  for (const [facts, text] of features) {
    assert.doesNotMatch(renderBanner(plain, style), text);
    assert.match(renderBanner({ ...plain, ...facts }, style), text);
  }
});
