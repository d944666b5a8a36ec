import assert from "node:assert/strict";
import { test } from "node:test";
import type { ClusterNode } from "@leaderlab/cluster-core";
import { startMemoryCluster } from "@leaderlab/cluster-core/memory";
import { createChainNetwork, createLightningNetwork } from "@leaderlab/lnd-lightning";
import { latestRelease } from "@leaderlab/lnd-node/release";
import { createStyle } from "../terminal/style.ts";
import { type BannerInfo, renderBanner } from "./banner.ts";

test("the banner mentions a feature only when the lab has it", async () => {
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
    nodes: ["lnd-1", "bob"].map((name) => ({
      name,
      version: latestRelease.version,
      restUrl: "https://lnd:8080",
    })),
    envPath: "/tmp/lab/.env",
    logsFolder: "/logs",
    isDetached: false,
    isVerbose: true,
    lightning: createLightningNetwork(),
    hasChannels: false,
    isEmbeddedEtcd: true,
    electionPrefix: "leader",
    hasKeys: false,
  };
  const bob = {
    name: "bob",
    restAddress: "bob:1",
    rpcAddress: "bob:2",
    certPath: "/bob/tls.cert",
  } as ClusterNode;
  const lightning = await createChainNetwork(cluster.clock);
  const features: readonly (readonly [Partial<BannerInfo>, RegExp])[] = [
    [{ peers: [bob] }, /: outside the cluster/],
    [{ peers: [bob] }, /addinvoice 1000\n.* pay PAYMENT_REQUEST\n.* kill lnd-1/],
    [{ lightning }, /Pay +over channels .*--direct-payments/],
    [{ lightning, peers: [bob] }, /fund bob .*\n.* open-channel bob lnd .*\n.* addinvoice/],
    [{ isDetached: true }, /`npx --no leaderlab down` stops it/],
    [
      {
        nodes: [
          { name: "lnd-1", version: "0.19.3", restUrl: "https://lnd:8080" },
          { name: "bob", version: "0.18.5", restUrl: "https://lnd:8080" },
        ],
      },
      /lnd +0\.19\.3 +bob runs 0\.18\.5;/,
    ],
    [{ bitcoindUrl: "http://127.0.0.1:2" }, /JSON-RPC: .* bitcoin-cli help/],
    [{ webUrl: undefined }, /API +http:\S+\/api\//],
    [{ hasKeys: true }, /o opens the web UI, k kills the leader/],
    [{ isEmbeddedEtcd: false }, /an external etcd runs in real time/],
    [{ apiUrl: "http://127.0.0.1:1/" }, /leaderlab time pause --api /],
    [{ snapshot: { ...snapshot, sessionTtlSeconds: 1 } }, /TTL +2 s .*minimum; lnd asks for 1 s/],
    [{ snapshot: withProxy }, /Proxy +https:/],
    [
      { snapshot: { ...snapshot, nodes: [...snapshot.nodes, ...snapshot.nodes] } },
      /lnd-1.*--proxy/,
    ],
    [{ snapshot: { ...snapshot, postgres: "dsn" } }, /State +dsn/],
    [{ snapshot: { ...snapshot, nodes: [] } }, /api\/programs.*No nodes/s],
    [
      { snapshot: { ...snapshot, time: { ...snapshot.time, speed: 0 } } },
      /Time +stopped .* time resume/,
    ],
    [{ snapshot: { ...snapshot, time: { ...snapshot.time, speed: 2 } } }, /× real time/],
  ];
  const style = createStyle(false);
  for (const [facts, text] of features) {
    assert.doesNotMatch(renderBanner(plain, style), text);
    const rendered = renderBanner({ ...plain, ...facts }, style);
    assert.match(rendered, text);
    assert.doesNotMatch(rendered, /(?<!npx --no )leaderlab [a-z]/, "it may not be on the PATH");
  }
  const short = { ...plain, isVerbose: false };
  const titles = (info: BannerInfo) =>
    renderBanner(info, style).match(/(?<=➜ {2})\w+( UI)?|Try next/g);
  assert.deepEqual(titles(short), ["Web UI", "Try next", "Env", "etcd"]);
  assert.deepEqual(titles({ ...short, isDetached: true })?.slice(4), ["Logs"]);
  assert.deepEqual(titles({ ...short, snapshot: withProxy, peers: [bob] })?.slice(4), [
    "Proxy",
    "Time",
    "Pay",
  ]);
  const stored = { ...plain, stored: { dir: ".lab", isNew: true } };
  assert.match(renderBanner(plain, style), /discarded on exit/);
  assert.doesNotMatch(renderBanner(stored, style), /discarded on exit/);
  assert.match(renderBanner({ ...stored, lightning }, style), /open-channel --dir \.lab`/);
  assert.doesNotMatch(renderBanner({ ...plain, lightning }, style, 80), /➜.{78}/);
  const banner = renderBanner({ ...plain, peers: [bob] }, style);
  assert.match(
    banner,
    /\n {2}➜ {2}etcd {4}\S+ {2}in memory.*Time {4}real .*\n {2}➜ {2}TTL {5}\d+ s /s,
  );
  assert.match(
    banner,
    /\n {2}A node that has led has macaroons in its subfolder data\/chain\/bitcoin\/regtest\./,
  );
  assert.match(banner, /Pay +directly +unlike in lnd/);
  assert.match(banner, /\n {4}npx --no leaderlab kill lnd-1 /);
  const rows = banner.split("\n").filter((line) => /^ {2}(node|lnd-1|bob) /.test(line));
  const starts = rows.map((row) => [...row.matchAll(/ {2}(?=\S)/g)].map(({ index }) => index));
  assert.deepEqual(starts, Array(3).fill(starts[0]), "the columns are aligned");
  assert.match(renderBanner({ ...plain, snapshot: withProxy }, style), /➜ {2}Proxy {3}https:/);
});
