import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import {
  type Clock,
  createSeededRandom,
  createSystemRandom,
  type Random,
  requireRealNextTick,
} from "@leaderlab/clock";
import {
  createChainNetwork,
  createLightningNetwork,
  type DecidePayment,
  type LightningNetwork,
  ScriptedPayments,
} from "@leaderlab/lnd-lightning";
import {
  checkOverrides,
  type LndConfig,
  type OverrideChanges,
  parseLndConfig,
  scratchMachine,
  silentLog,
  type WalletState,
  walletStates,
} from "@leaderlab/lnd-node";
import { createRunFolder } from "@leaderlab/lnd-node/run-folder";
import { checkOptions, is, type OptionTable } from "@leaderlab/options";
import { type HistoryLimits, toGrpcHost } from "@leaderlab/rpc";
import { maskMessage } from "@leaderlab/text";
import { createCallRecorder } from "./call-recorder.ts";
import { clusterName } from "./cluster-name.ts";
import type { Counterparty } from "./counterparty/counterparty.ts";
import type { EmbeddedLab, EmbeddedLabOptions } from "./embedded-lab.ts";
import {
  type ClockControl,
  createClockControl,
  createLabClock,
  whileRunning,
} from "./lab-clock.ts";
import type { LndHistory } from "./lnd-history.ts";
import { nodeOptionTable } from "./option-tables.ts";
import { type NodePorts, RestartableNode } from "./restartable-node.ts";

export interface LndOptions {
  /** The lnd version to simulate, such as "0.19". Default: $LEADERLAB_LND_VERSION, or "master". */
  readonly lndVersion?: string;
  /**
   * With "virtual", the clock starts paused and only `advance` moves it. Several labs can share a
   * clock from `createScaledClock`. Default "real".
   */
  readonly clock?: Clock | "real" | "virtual";
  /** Makes keys, invoices and macaroons reproducible. Default: random. */
  readonly seed?: number;
  /** A source of randomness to use instead of `seed`. Default: the system's. */
  readonly random?: Random;
  /** The node's name in the graph and in GetInfo, as set by `--alias`. */
  readonly alias?: string;
  /** Holds the node in this state until `release` is called. */
  readonly holdIn?: WalletState;
  /** Extra lnd flags, such as `--alias=alice`. */
  readonly lndFlags?: readonly string[];
  /**
   * A network shared with other nodes, so that they can pay each other. Default: a private network.
   */
  readonly lightning?: LightningNetwork;
  /** Gives the node a regtest chain, so that it can be funded and blocks can be mined. Default false. */
  readonly chain?: boolean;
  /** Limits for the call history, or false to keep none. */
  readonly history?: HistoryLimits | false;
}

/** A simulated lnd for a test. */
export interface Lnd extends ClockControl, AsyncDisposable {
  /** The name by which the counterparty and the network know the node. */
  readonly name: string;
  /** The gRPC address, `localhost:PORT`. */
  readonly grpcHost: string;
  /** @internal The port of `grpcHost` on 127.0.0.1. */
  readonly rpcAddress: string;
  /** The REST URL, `https://127.0.0.1:PORT`, or `http://…` with `--no-rest-tls`. */
  readonly restUrl: string;
  /** The TLS certificate in PEM format. */
  readonly cert: string;
  readonly certPath: string;
  /**
   * The admin macaroon in hex, as the `Grpc-Metadata-macaroon` header expects it. Available from
   * UNLOCKED onwards.
   */
  readonly macaroon: string;
  readonly macaroonPath: string;
  readonly state: WalletState;
  /** The recorded requests and responses, with passwords, seeds and macaroons redacted. */
  readonly history: LndHistory;
  /** Lets a held node continue. */
  release(): void;
  /** Changes settings that lnd has no flags for: delays, failures and GetInfo fields. */
  override(changes: OverrideChanges): void;
  /**
   * Pays an invoice. Resolves with the preimage once it is settled, and rejects with a `PaymentError`.
   *
   * Without channels, the payment comes from outside. With channels, this node pays another node's
   * invoice; its own invoice is paid by another node, or from outside if none has the liquidity.
   * `counterparty.pay` is stricter, and returns more.
   */
  payInvoice(request: string, amountMsat?: bigint): Promise<string>;
  /**
   * Decides the result of the node's outgoing payments.
   *
   * @example
   * lnd.decidePayments(() => ({ failure: "FAILURE_REASON_NO_ROUTE" }));
   */
  decidePayments(decide: DecidePayment): void;
  /** Kills the node, as SIGKILL does. Its files are kept, so `restart` can start it again. */
  kill(): Promise<void>;
  /**
   * Restarts the node with the same wallet, database, ports and overrides. Resolves when it is
   * serving or held, and rejects if it exits before then.
   */
  restart(): Promise<void>;
  /** Stops the node and deletes its files. */
  stop(): Promise<void>;
  /** Acts as the other party: pays and creates invoices, mines, and lists your app's calls. */
  readonly counterparty: Counterparty;
}

/**
 * Starts a simulated lnd with a new wallet on free ports, without leader election. Resolves when it
 * is serving or held, and rejects if a flag is invalid.
 *
 * @example
 * await using lnd = await startLnd({ lndFlags: ["--alias=alice"] });
 * console.log(lnd.restUrl, lnd.macaroon);
 */
export async function startLnd(given: LndOptions = {}): Promise<Lnd> {
  requireRealNextTick();
  const options = checkOptions("startLnd", given, lndOptionTable);
  const clock = createLabClock("startLnd", options.clock);
  const lightning =
    options.lightning ??
    (options.chain ? await createChainNetwork(clock) : createLightningNetwork());
  const lab: EmbeddedLab = await createEmbeddedLab({
    clock,
    lightning,
    names: [clusterName],
    startPeer: (name) => startLabNode(name, peerOptions(name, options), lab),
  });
  const lnd = await whileRunning(clock, () => startLabNode(clusterName, options, lab));
  const stop = () => lab.stop();
  return Object.assign(lnd, { stop, [Symbol.asyncDispose]: stop });
}

/** Loads the lab on demand, because it brings grpc-js, which in-memory nodes never need. */
export async function createEmbeddedLab(options: EmbeddedLabOptions): Promise<EmbeddedLab> {
  const { EmbeddedLab } = await import("./embedded-lab.ts");
  return new EmbeddedLab(options);
}

/** Returns the options of a peer that the counterparty starts when the lab has none. */
export function peerOptions(name: string, { seed }: Pick<LndOptions, "seed">): LndOptions {
  return { lndFlags: [`--alias=${name}`], ...(seed !== undefined && { seed: seed + 1 }) };
}

/** Starts a node and adds it to a lab. */
export async function startLabNode(
  name: string,
  options: LndOptions,
  lab: EmbeddedLab,
): Promise<Lnd> {
  const { clock } = lab;
  const folder = createRunFolder("lnd");
  const removeFolder = () => rmSync(folder, { recursive: true, force: true });
  const payments = new ScriptedPayments(lab.lightning);
  let version = "master";
  const recorder = createCallRecorder({
    node: name,
    clock,
    limits: options.history,
    version: () => version,
  });
  const stopping = new AbortController();
  try {
    const node = await RestartableNode.start({
      ...recorder.nodeOptions,
      configure: (ports) => readFlags(join(folder, "lnd"), ports, options),
      clock,
      random: createRandom(options),
      lightning: payments,
      machine: scratchMachine,
      log: silentLog,
      describeEnd: (message) => `startLnd: ${message}`,
    });
    version = node.config.release.api;
    const stop = async () => {
      stopping.abort(new Error("the node was stopped"));
      await node.dispose();
      removeFolder();
    };
    const macaroonPath = node.config.macaroons.paths.admin;
    const cert = readFileSync(node.config.tls.certPath, "utf8");
    const readMacaroon = () => readAdminMacaroon(name, macaroonPath);
    lab.add(name, { node, recorder, cert, readMacaroon, dispose: stop });
    return {
      name,
      grpcHost: toGrpcHost(node.ports.rpc),
      rpcAddress: node.ports.rpc,
      restUrl: `${node.config.rest.isTls ? "https" : "http"}://${node.ports.rest}`,
      cert,
      certPath: node.config.tls.certPath,
      get macaroon() {
        return readMacaroon();
      },
      macaroonPath,
      get state() {
        return node.process.state;
      },
      history: recorder.history,
      counterparty: lab.counterparty,
      release: () => node.override({ holdIn: null }),
      override: (changes) => node.override(checkOverrides(changes)),
      payInvoice: async (request, amountMsat) =>
        lab.payInvoice(name, request, readAmount(amountMsat), stopping.signal),
      decidePayments: (decide) => payments.decideWith(checkDecision(decide)),
      ...createClockControl(clock),
      kill: () => node.kill(),
      restart: () => node.restart(),
      stop,
      [Symbol.asyncDispose]: stop,
    };
  } catch (error) {
    removeFolder();
    throw error;
  }
}

function createRandom({ random, seed }: LndOptions): Random {
  return random ?? (seed === undefined ? createSystemRandom() : createSeededRandom(seed));
}

/** Untyped programs may pass nothing, which leaves the decision to the network again. */
function checkDecision(decide: DecidePayment): DecidePayment {
  if (decide !== undefined) is.callback(decide, "decidePayments: the argument");
  return decide;
}

/** Validates the amount of `payInvoice`, which untyped programs may give as a number. */
function readAmount(amountMsat: bigint | undefined): bigint | undefined {
  if (amountMsat === undefined) return undefined;
  const amount = typeof amountMsat === "bigint" ? Number(amountMsat) : amountMsat;
  is.integer(0)(amount, "payInvoice: the amount in millisatoshis");
  return BigInt(amountMsat);
}

function readFlags(
  lndDir: string,
  { rpc, rest }: NodePorts,
  { lndFlags = [], lndVersion: version, holdIn, alias }: LndOptions,
): LndConfig {
  const outcome = parseLndConfig([
    `--lnddir=${lndDir}`,
    "--bitcoin.regtest",
    "--bitcoin.node=nochainbackend",
    `--rpclisten=${rpc}`,
    `--restlisten=${rest}`,
    "--noseedbackup",
    ...(holdIn === undefined ? ["--sim.synced-to-chain"] : [`--sim.hold-in=${holdIn}`]),
    ...(version === undefined ? [] : [`--sim.version=${version}`]),
    ...(alias === undefined ? [] : [`--alias=${alias}`]),
    ...lndFlags,
  ]);
  if (outcome.outcome === "config") return outcome.config;
  const { stderr, hint = "" } = outcome;
  const problem = stderr.at(-1) ?? "these flags make lnd exit without starting a node";
  throw new RangeError(`startLnd: ${maskMessage(problem, lndFlags)} ${hint}`.trimEnd());
}

/** The options of `startLnd`. */
const lndOptionTable: OptionTable<LndOptions> = {
  ...nodeOptionTable,
  alias: is.string,
  holdIn: is.oneOf(Object.keys(walletStates)),
  lightning: is.objectWith("a network from createLightningNetwork()", "join"),
  chain: is.boolean,
};

/** Returns a node's admin macaroon in hex. If it is missing, the error explains why and keeps the code ENOENT. */
function readAdminMacaroon(name: string, path: string): string {
  try {
    return readFileSync(path, "hex");
  } catch (cause) {
    const { code } = cause as { readonly code?: string };
    if (code !== "ENOENT") throw cause;
    const message = `${name} has no admin macaroon: lnd writes it once its wallet is unlocked, and never with --no-macaroons. Create or unlock the wallet, and wait until the node serves.`;
    throw Object.assign(new Error(message, { cause }), { code, path });
  }
}
