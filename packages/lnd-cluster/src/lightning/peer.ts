import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Clock, Random } from "@leaderlab/clock";
import {
  createCallRecorder,
  type KeyValueStore,
  type LabCall,
  type LightningNetwork,
  type LndConfig,
  type LndHistory,
  type NodeMonitor,
  parseLndConfig,
  scratchMachine,
  silentLog,
  startLndNodeUntil,
  type WalletState,
} from "@leaderlab/lnd-sim";
import { checkOptions, type OptionTable } from "@leaderlab/options";
import { toGrpcHost } from "@leaderlab/rpc";
import { createRpcClient, type RpcClient } from "@leaderlab/rpc/client";
import { FlagsError } from "../runtimes/flags-error.ts";
import { joinHostPort, toConnectAddress } from "../runtimes/listen-address.ts";
import { PeerProcess } from "./peer-process.ts";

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
  /** Receives the peer's log and calls. Default: the log is discarded. */
  readonly monitor?: NodeMonitor;
}

/** A Lightning node outside the cluster, which can pay and be paid by the cluster. */
export interface Peer extends AsyncDisposable {
  readonly name: string;
  /** The gRPC address, such as `localhost:10009`. */
  readonly grpcHost: string;
  readonly rpcAddress: string;
  readonly restAddress: string;
  /** The REST URL, `https://HOST:PORT`, or `http://HOST:PORT` with `--no-rest-tls`. */
  readonly restUrl: string;
  readonly tlsCertPath: string;
  readonly macaroonPath: string;
  /** The hex-encoded admin macaroon. */
  readonly adminMacaroon: string;
  /** Creates a gRPC client for the peer. It connects lazily, and the caller must close it. */
  connect(): RpcClient;
  stop(): Promise<void>;
  /** The wallet state, or undefined while the peer is stopped. */
  readonly state: WalletState | undefined;
  /** The TLS certificate in PEM format. */
  readonly cert: string;
  readonly network: LndConfig["network"];
  /** The lnd version that the peer simulates, such as `0.20` or `master`. */
  readonly version: string;
  readonly history: LndHistory;
  readonly calls: readonly LabCall[];
  /** Starts a stopped peer on the same ports, and resolves when it is serving. */
  start(): Promise<void>;
  /** Calls `listener` whenever `start` has brought the peer back. */
  onRestart(listener: () => void): void;
}

/** @deprecated Use `Peer`. */
export type LabPeer = Peer;

/**
 * Starts a standalone node with its own wallet and database, and waits until it is serving. Rejects
 * with a ListenError if a port is in use, or with the node's exit message if it exits first.
 */
export async function startPeer(options: PeerOptions): Promise<Peer> {
  checkOptions("startPeer", options, peerOptionTable);
  const { name = "alice", clock, random, lightning } = options;
  const { host = "127.0.0.1", rpcPort = 0, restPort = 0, openDatabase } = options;
  let config = configure(options, joinHostPort(host, rpcPort), joinHostPort(host, restPort));
  const version = config.release?.api ?? "master";
  const recorder = createCallRecorder({
    node: name,
    clock,
    onCall: options.monitor?.onCall,
    version: () => version,
  });
  const startProcess = () =>
    startLndNodeUntil("SERVER_ACTIVE", config, {
      ...recorder.nodeOptions,
      clock,
      random,
      lightning,
      machine: {
        ...scratchMachine,
        ...(openDatabase && { openLocalStore: async () => openDatabase() }),
      },
      log: options.monitor?.log ?? silentLog,
      describeEnd: (message) => `${name} exited: ${message}`,
    });
  const first = await startProcess();
  const [[rpcListen = ""], [restListen = ""]] = [first.rpcAddresses, first.restAddresses];
  config = configure(options, rpcListen, restListen);
  const rpcAddress = toConnectAddress(rpcListen);
  const process = new PeerProcess(first, startProcess, clock);
  const stop = () => process.stop();
  return {
    name,
    grpcHost: toGrpcHost(rpcAddress),
    rpcAddress,
    restAddress: toConnectAddress(restListen),
    restUrl: `${config.rest.isTls ? "https" : "http"}://${toConnectAddress(restListen)}`,
    tlsCertPath: config.tls.certPath,
    macaroonPath: config.macaroons.paths.admin,
    get cert() {
      return readFileSync(config.tls.certPath, "utf8");
    },
    network: config.network,
    version,
    history: recorder.history,
    get calls() {
      return recorder.calls;
    },
    get state() {
      return process.state;
    },
    get adminMacaroon() {
      return config.macaroons.isEnabled ? readFileSync(config.macaroons.paths.admin, "hex") : "";
    },
    connect: () => createRpcClient(rpcAddress, { ca: readFileSync(config.tls.certPath) }),
    start: () => process.start(),
    onRestart: (listener) => process.onRestart(listener),
    stop,
    [Symbol.asyncDispose]: stop,
  };
}

function configure(options: PeerOptions, rpcAddress: string, restAddress: string): LndConfig {
  const { name = "alice", folder, flags = [] } = options;
  return readFlags([
    `--lnddir=${join(folder, name)}`,
    "--bitcoin.regtest",
    "--bitcoin.node=nochainbackend",
    `--alias=${name}`,
    `--rpclisten=${rpcAddress}`,
    `--restlisten=${restAddress}`,
    "--noseedbackup",
    ...flags,
  ]);
}

function readFlags(flags: readonly string[]): LndConfig {
  const result = parseLndConfig(flags);
  if (result.outcome === "config") return result.config;
  throw new FlagsError(result.stderr, flags);
}

/** The options of `startPeer`. */
const peerOptionTable: OptionTable<PeerOptions> = {
  flags: true,
  monitor: true,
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
