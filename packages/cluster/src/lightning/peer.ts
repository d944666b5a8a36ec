import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Clock, Random } from "@leaderlab/clock";
import {
  type KeyValueStore,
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
import { joinHostPort, toConnectAddress } from "../runtimes/listen-address.ts";

/** Options for `startPeer`. */
export interface PeerOptions {
  /** The peer's name. Default: alice. */
  readonly name?: string;
  readonly clock: Clock;
  readonly random: Random;
  /** The folder for the peer's files, which the caller must remove. */
  readonly folder: string;
  /** The payment network, which must be the same one that the cluster uses. */
  readonly lightning: LightningNetwork;
  /** The IP address to listen on. Default: 127.0.0.1. */
  readonly host?: string;
  /** Opens the peer's database. Default: a file in its folder, which is never synced. */
  readonly openDatabase?: () => KeyValueStore;
  /** The gRPC port. Like `restPort`, it defaults to a free port. */
  readonly rpcPort?: number;
  readonly restPort?: number;
  /** Extra lnd flags, such as `--accept-keysend`. */
  readonly flags?: readonly string[];
}

/** A Lightning node outside the cluster, which can pay and be paid by the cluster. */
export interface Peer extends AsyncDisposable {
  readonly name: string;
  readonly rpcAddress: string;
  readonly restAddress: string;
  readonly tlsCertPath: string;
  readonly macaroonPath: string;
  /** The hex-encoded admin macaroon. */
  readonly adminMacaroon: string;
  /** Creates a gRPC client for the peer. It connects lazily, and the caller must close it. */
  connect(): RpcClient;
  stop(): Promise<void>;
}

/** The grace period before a stopping peer is killed. */
const stopTimeoutMs = 1000;

/**
 * Starts a standalone node with its own wallet and database, and waits until it is serving. Rejects
 * with a ListenError if a port is in use, or with the node's exit message if it exits first.
 */
export async function startPeer(options: PeerOptions): Promise<Peer> {
  checkOptions("startPeer", options, peerOptionTable);
  const { name = "alice", clock, random, folder, lightning } = options;
  const { host = "127.0.0.1", rpcPort = 0, restPort = 0, openDatabase } = options;
  const config = readFlags([
    `--lnddir=${join(folder, name)}`,
    "--bitcoin.regtest",
    "--bitcoin.node=nochainbackend",
    `--alias=${name}`,
    `--rpclisten=${joinHostPort(host, rpcPort)}`,
    `--restlisten=${joinHostPort(host, restPort)}`,
    "--noseedbackup",
    ...(options.flags ?? []),
  ]);
  const node = await startLndNodeUntil("SERVER_ACTIVE", config, {
    clock,
    random,
    lightning,
    machine: {
      ...scratchMachine,
      ...(openDatabase && { openLocalStore: async () => openDatabase() }),
    },
    log: silentLog,
    describeEnd: (message) => `${name} exited: ${message}`,
  });
  const stop = async () => {
    const timer = clock.setTimer(stopTimeoutMs, () => void node.kill());
    // A graceful stop would not finish on a paused or slow clock.
    await ("speed" in clock && Number(clock.speed) < 1 ? node.kill() : node.stop());
    timer.cancel();
  };
  const rpcAddress = toConnectAddress(node.rpcAddresses[0] ?? "");
  return {
    name,
    rpcAddress,
    restAddress: toConnectAddress(node.restAddresses[0] ?? ""),
    tlsCertPath: config.tls.certPath,
    macaroonPath: config.macaroons.paths.admin,
    get adminMacaroon() {
      return readFileSync(config.macaroons.paths.admin, "hex");
    },
    connect: () => createRpcClient(rpcAddress, { ca: readFileSync(config.tls.certPath) }),
    stop,
    [Symbol.asyncDispose]: stop,
  };
}

function readFlags(flags: readonly string[]): LndConfig {
  const result = parseLndConfig(flags);
  if (result.outcome === "config") return result.config;
  throw new Error(result.stderr.at(-1) ?? "the peer's flags were refused");
}

/** The options of `startPeer`. */
const peerOptionTable: OptionTable<PeerOptions> = {
  flags: true,
  name: true,
  clock: true,
  random: true,
  folder: true,
  lightning: true,
  host: true,
  openDatabase: true,
  rpcPort: true,
  restPort: true,
};
