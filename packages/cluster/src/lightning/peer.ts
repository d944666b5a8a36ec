import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Clock, Random } from "@leaderlab/clock";
import {
  type LightningNetwork,
  type LndConfig,
  parseLndConfig,
  scratchMachine,
  silentLog,
  startLndNodeUntil,
} from "@leaderlab/lnd-sim";
import type { OptionTable } from "@leaderlab/options";
import { checkOptions } from "@leaderlab/options";
import { createRpcClient, type RpcClient } from "@leaderlab/rpc/client";

/** How a peer is started. */
export interface PeerOptions {
  /** Default: alice. */
  readonly name?: string;
  readonly clock: Clock;
  readonly random: Random;
  /** Where its files go; the caller removes it. */
  readonly folder: string;
  /** The network that the cluster is given, too. */
  readonly lightning: LightningNetwork;
  /** Default: free ones. */
  readonly rpcPort?: number;
  readonly restPort?: number;
  /** More flags of lnd, such as `--accept-keysend`. */
  readonly flags?: readonly string[];
}

/** A node outside of the cluster: it pays the cluster's nodes and is paid by them. */
export interface Peer extends AsyncDisposable {
  readonly name: string;
  readonly rpcAddress: string;
  readonly restAddress: string;
  readonly tlsCertPath: string;
  readonly macaroonPath: string;
  /** In hexadecimal. */
  readonly adminMacaroon: string;
  /** A client of its gRPC. It connects at the first call; the caller closes it. */
  connect(): RpcClient;
  stop(): Promise<void>;
}

/** How long its process may take to stop before it is killed. */
const stopLimitMs = 1000;

/**
 * Starts a node with a wallet and a file of its own, which takes part in no election, and waits until it serves.
 * Rejects with ListenError when a port is taken, with the node's last words when it ends before it serves.
 */
export async function startPeer(options: PeerOptions): Promise<Peer> {
  checkOptions("startPeer", options, peerOptionTable);
  const { name = "alice", clock, random, folder, lightning } = options;
  const { rpcPort = 0, restPort = 0 } = options;
  const config = readFlags([
    `--lnddir=${join(folder, name)}`,
    "--bitcoin.regtest",
    "--bitcoin.node=nochainbackend",
    `--alias=${name}`,
    `--rpclisten=127.0.0.1:${rpcPort}`,
    `--restlisten=127.0.0.1:${restPort}`,
    "--noseedbackup",
    ...(options.flags ?? []),
  ]);
  const node = await startLndNodeUntil("SERVER_ACTIVE", config, {
    clock,
    random,
    lightning,
    machine: scratchMachine,
    log: silentLog,
    describeEnd: (message) => `${name} ended: ${message}`,
  });
  const stop = async () => {
    const timer = clock.setTimer(stopLimitMs, () => void node.kill());
    // On a clock that is stopped or slow nothing comes to a graceful end.
    await ("speed" in clock && Number(clock.speed) < 1 ? node.kill() : node.stop());
    timer.cancel();
  };
  return {
    name,
    rpcAddress: node.rpcAddresses[0] ?? "",
    restAddress: node.restAddresses[0] ?? "",
    tlsCertPath: config.tls.certPath,
    macaroonPath: config.macaroons.paths.admin,
    get adminMacaroon() {
      return readFileSync(config.macaroons.paths.admin, "hex");
    },
    connect: () =>
      createRpcClient(node.rpcAddresses[0] ?? "", { ca: readFileSync(config.tls.certPath) }),
    stop,
    [Symbol.asyncDispose]: stop,
  };
}

function readFlags(flags: readonly string[]): LndConfig {
  const outcome = parseLndConfig(flags);
  if (outcome.outcome === "config") return outcome.config;
  throw new Error(outcome.stderr.at(-1) ?? "the peer's flags were refused");
}

/** The options of `startPeer`. */
const peerOptionTable: OptionTable<PeerOptions> = {
  flags: true,
  name: true,
  clock: true,
  random: true,
  folder: true,
  lightning: true,
  rpcPort: true,
  restPort: true,
};
