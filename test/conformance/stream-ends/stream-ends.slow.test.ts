import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { nextTurn } from "@leaderlab/clock";
import { awaitEvent, startCluster } from "@leaderlab/cluster-core";
import { type Lnd, startNetwork } from "@leaderlab/cluster-core/standalone";
import type { Counterparty } from "@leaderlab/lnd-sim";
import { createMemoryLab } from "../../../packages/lnd/lightning/src/testing/memory-lab.ts";
import {
  endStreams,
  nodeFlags,
  openChannel,
  type Recording,
  recordingUrl,
  type TwoNodes,
} from "./end-streams.ts";
import { transports } from "./open-stream.ts";

const recording: Recording = JSON.parse(readFileSync(recordingUrl, "utf8"));

/** What lnd's REST proxy sometimes says when its own connection to lnd closes. */
const restProxyError = /^(14 error reading from server|1 grpc: the client connection is closing)/;

/** A stream's last frame races with real lnd's exit. The simulation always delivers it, if there is one. */
function listEndings(signal: string, transport: string): Record<string, string> {
  const findLastFrame = (counts: object) =>
    Object.keys(counts).find((ending) => ending !== "closed" && !restProxyError.test(ending));
  const methods = Object.entries(recording[signal]?.[transport] ?? {});
  return Object.fromEntries(
    methods.map(([method, counts]) => [method, findLastFrame(counts) ?? "closed"]),
  );
}

type Access = Pick<Lnd, "grpcHost" | "restUrl" | "cert" | "macaroon">;

function toTwoNodes(node: Access, peer: Access, counterparty: Counterparty): TwoNodes {
  const toAccess = ({ grpcHost, restUrl, cert, macaroon }: Access) => ({
    grpc: grpcHost,
    rest: new URL(restUrl).host,
    cert: Buffer.from(cert),
    macaroon,
  });
  return {
    node: toAccess(node),
    peer: toAccess(peer),
    peerAddress: "127.0.0.1:9735",
    fund: (address, satoshis) => counterparty.fund(address, satoshis),
    mine: (blocks) => counterparty.mine(blocks),
    pause: nextTurn,
    async untilOpen(count) {
      const countOpen = async () =>
        (await counterparty.calls()).filter(({ status }) => status === "OPEN").length;
      while ((await countOpen()) < count) await nextTurn();
    },
  };
}

test("the recording has every streaming RPC that a node serves", async () => {
  const { router } = await createMemoryLab().start();
  const served = router.endpoints.filter(
    ({ method, handler }) => method.kind !== "unary" && handler,
  );
  assert.deepEqual(
    Object.keys(listEndings("stop", "grpc")).toSorted(),
    served.map(({ method }) => method.name).toSorted(),
  );
});

for (const signal of ["stop", "kill"] as const) {
  for (const transport of transports) {
    test(`a ${signal} ends each stream over ${transport} as in real lnd`, async () => {
      await using network = await startNetwork({ lndFlags: nodeFlags });
      const [node, peer] = [network.node("alice"), network.node("bob")];
      const endings = await endStreams(
        toTwoNodes(node, peer, network.counterparty),
        transport,
        () => (signal === "kill" ? node.kill() : node.restart()),
      );
      assert.deepEqual(endings, listEndings(signal, transport));
    });
  }
}

for (const transport of transports) {
  test(`the proxy of a cluster delivers the last frames over ${transport}`, async () => {
    await using cluster = await startCluster({
      nodes: 2,
      chain: true,
      proxy: {},
      lndFlags: nodeFlags,
    });
    await awaitEvent(
      cluster.timeline,
      (event) => event.kind === "proxyTurned" && event.to !== null,
    );
    const peer = await cluster.peers.start("alice");
    const [leader, proxy] = [cluster.node("lnd-1"), cluster.proxy ?? assert.fail("no proxy")];
    const { cert, macaroon } = leader;
    const access = { grpcHost: proxy.grpcHost ?? "", restUrl: proxy.restUrl ?? "", cert, macaroon };
    const nodes = toTwoNodes(access, peer, cluster.counterparty);
    await openChannel(nodes, 1_000_000);
    const endings = await endStreams(nodes, transport, () => leader.stop());
    assert.deepEqual(endings, listEndings("stop", transport));
  });
}
