import assert from "node:assert/strict";
import type { Socket } from "node:net";
import { duplexPair } from "node:stream";
import { settle } from "@leaderlab/clock";
import type { Ledger } from "@leaderlab/ledger";
import type { HttpListener } from "@leaderlab/rpc";
import {
  createChainLab,
  toScript,
} from "../../../packages/lnd/lightning/src/testing/memory-lab.ts";
import { MemoryNode } from "../../../packages/lnd/lightning/src/testing/memory-node.ts";
import { createRestListener } from "../../../packages/lnd/node/src/host/listeners.ts";
import type { StoryDefinition } from "./play-story.ts";
import { startSimulatedBitcoind } from "./regtest/simulated-bitcoind.ts";
import type { StoryMiner, StoryNetwork } from "./story-network.ts";
import { type NodeName, nodeNames } from "./values.ts";

/** A request and its response need fewer event loop turns than this over an in-memory socket. */
const turnsPerWait = 6;

const loopbackPeer = { remoteAddress: "127.0.0.1", remotePort: 50_000 };

/**
 * Starts three nodes in memory, on a virtual clock. They serve REST over in-memory sockets. Their
 * chain and fees are those of a network with btcd, unless `programs` asks for bitcoind.
 */
export async function startSimulatedNetwork(
  { flags, programs }: Pick<StoryDefinition, "flags" | "programs">,
  release: string | undefined,
): Promise<StoryNetwork> {
  const lab = await createChainLab(programs && 0);
  const { clock, ledger } = lab;
  const bitcoind = programs && (await startSimulatedBitcoind(ledger));
  if (programs) ledger.fees.setRate(25);
  const lightning = { ...lab.lightning, directPayments: false };
  lightning.collections.start(clock);
  const listeners = {} as Record<NodeName, HttpListener>;
  const nodes = {} as Record<NodeName, MemoryNode>;
  const peerAddress = (name: NodeName) => `127.0.0.1:${9735 + nodeNames.indexOf(name)}`;
  const start = async (name: NodeName) => {
    const address = peerAddress(name);
    await lab.serve(nodes[name], [
      `--alias=${name}`,
      `--listen=${address}`,
      `--externalip=${address}`,
      ...(release ? [`--sim.version=${release}`] : []),
      ...flags,
    ]);
    const options = { clock, corsOrigins: [], wsPingIntervalMs: 0, wsPongWaitMs: 0, log: () => {} };
    listeners[name] = createRestListener(nodes[name].router, options);
  };
  for (const [seed, name] of nodeNames.entries()) {
    nodes[name] = new MemoryNode({ clock, lightning, seed });
    await start(name);
  }
  return {
    ...(bitcoind && { bitcoind }),
    closedAddress: "127.0.0.1:9734",
    peerAddress,
    connect(name) {
      const [client, server] = duplexPair();
      client.on("close", () => server.destroy());
      server.on("close", () => client.push(null));
      listeners[name].accept(Object.assign(server, loopbackPeer) as Socket);
      return client;
    },
    async *grpc(name, method, request) {
      if (method.kind === "unary") return yield await nodes[name].call(method as never, request);
      const responses = nodes[name].stream(method as never, request);
      try {
        while (true) yield await responses.next();
      } catch (error) {
        if (responses.end !== "OK") throw error;
      }
    },
    macaroon(name) {
      const file = nodes[name].files.get("/lnd/data/chain/bitcoin/regtest/admin.macaroon");
      return Buffer.from(file ?? assert.fail(`${name} has no macaroon`)).toString("hex");
    },
    miner: createMiner(ledger),
    mine: (blocks) => lab.mine(blocks),
    fund: async (address, satoshis) => ledger.fund(toScript(address), BigInt(satoshis)).txid,
    async stop(name) {
      void nodes[name].process.stop();
      await clock.advance(1000);
      await nodes[name].process.exited;
    },
    start,
    async wait(ms) {
      for (let turn = 0; turn < turnsPerWait; turn++) await settle();
      await clock.advance(ms);
    },
    async [Symbol.asyncDispose]() {
      await Promise.all(nodeNames.map((name) => nodes[name].process.kill()));
      await bitcoind?.stop();
    },
  };
}

function createMiner(ledger: Ledger): StoryMiner {
  const { chain, miner } = ledger;
  const read = (transaction: string) => ledger.read(Buffer.from(transaction, "hex"));
  return {
    readTransaction: async (txid) =>
      Buffer.from(chain.transaction(txid)?.raw ?? []).toString("hex"),
    broadcast: async (transaction) => void ledger.replacements.broadcast(read(transaction)),
    async mineBranch(depth, blocks) {
      miner.setTip(chain.blockAt(chain.tip.height - depth) ?? assert.fail("too deep"));
      for (const block of blocks) miner.mineOnly(block.map(read));
    },
  };
}
