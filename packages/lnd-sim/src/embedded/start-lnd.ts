import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import {
  createScaledClock,
  createSeededRandom,
  createSystemRandom,
  type ScaledClock,
} from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { durationMs } from "@leaderlab/golang";
import {
  createLightningNetwork,
  type DecidePayment,
  type LightningNetwork,
  payFromOutside,
  ScriptedPayments,
  UsageCounter,
} from "@leaderlab/lnd-lightning";
import {
  type LndConfig,
  type OverrideSettings,
  parseLndConfig,
  scratchMachine,
  silentLog,
  type WalletState,
} from "@leaderlab/lnd-node";
import { createRunFolder } from "@leaderlab/lnd-node/run-folder";
import type { OptionTable } from "@leaderlab/options";
import { checkOptions } from "@leaderlab/options";
import { createRequestHistory, type HistoryLimits } from "@leaderlab/rpc";
import { createLndHistory, type LndHistory } from "./lnd-history.ts";
import { nodeOptionTable } from "./option-tables.ts";
import { type NodePorts, RestartableNode } from "./restartable-node.ts";

/** Fields with passwords, seeds and macaroons, which the history does not keep. */
const secrets: ReadonlySet<string> = new Set([
  "admin_macaroon",
  "aezeed_passphrase",
  "cipher_seed_mnemonic",
  "current_password",
  "enciphered_seed",
  "extended_master_key",
  "macaroon",
  "macaroon_root_key",
  "new_password",
  "seed_entropy",
  // Middleware sees macaroons, in the metadata and in encoded messages too.
  "raw_macaroon",
  "metadata_pairs",
  "request",
  "response",
  "feedback",
  "wallet_password",
]);

export interface LndOptions {
  /** The version of lnd, such as "0.19". Default: $LEADERLAB_LND_VERSION, or "master". */
  readonly version?: string;
  /** "real" (the default), or "virtual": time stands still from the start, and only `advance` moves it. */
  readonly clock?: "real" | "virtual";
  /** Repeatable keys, invoices and macaroons. Default: different ones each time. */
  readonly seed?: number;
  /** The node goes no further than to this state, until it is released. */
  readonly holdIn?: WalletState;
  /** Further flags of lnd, such as `--alias=alice`. */
  readonly flags?: readonly string[];
  /** A network that it shares with other nodes, to pay each other. Default: a network of its own. */
  readonly lightning?: LightningNetwork;
  /** Limits of the history; false: none is kept. */
  readonly history?: HistoryLimits | false;
}

/** A simulated lnd for a test. */
export interface Lnd extends AsyncDisposable {
  /** `127.0.0.1:PORT`, for gRPC. */
  readonly rpcAddress: string;
  /** `https://127.0.0.1:PORT` */
  readonly restUrl: string;
  /** Its certificate, as PEM, and the file. */
  readonly cert: string;
  readonly certPath: string;
  /** The admin macaroon in hexadecimal, as in the header `Grpc-Metadata-macaroon`, and its file. Exists from UNLOCKED on. */
  readonly macaroon: string;
  readonly macaroonPath: string;
  readonly state: WalletState;
  /** The requests of clients and the responses, without passwords, seeds and macaroons. */
  readonly history: LndHistory;
  /** Lets a held node continue. */
  release(): void;
  /** Changes what lnd's own flags cannot: delays, failures, `GetInfo`. */
  override(changes: Partial<OverrideSettings>): void;
  /**
   * Pays an invoice of this node from outside. Resolves with the preimage, for a hold invoice when it is settled;
   * rejects when the node refuses.
   */
  payInvoice(request: string, amountMsat?: bigint): Promise<string>;
  /** Decides about the node's own payments: `() => ({ failure: "FAILURE_REASON_NO_ROUTE" })`. */
  decidePayments(decide: DecidePayment): void;
  /** Stops time, and lets it run again. */
  pause(): void;
  resume(): void;
  /** Advances stopped time by milliseconds or by a duration such as `90s`. Rejects while time runs. */
  advance(duration: number | string): Promise<void>;
  /** Ends the node at once, as SIGKILL does: its files stay, and `restart` starts it again. */
  kill(): Promise<void>;
  /**
   * Stops the node if it runs, and starts it again with its wallet, database, ports and overrides. Resolves when it
   * serves or is held; rejects with an Error when it ends before.
   */
  restart(): Promise<void>;
  /** Ends the node, and removes its files. */
  stop(): Promise<void>;
}

/**
 * Starts a simulated lnd with a new wallet on free ports, without an election, and waits until it serves or is held.
 * Rejects with an Error when lnd would refuse a flag.
 */
export async function startLnd(options: LndOptions = {}): Promise<Lnd> {
  checkOptions("startLnd", options, lndOptionTable);
  const clock = createScaledClock(createRealClock());
  const lnd = await startLndWith(options, clock);
  if (options.clock === "virtual") clock.setSpeed(0);
  return lnd;
}

/** The same on a clock that nodes share. */
export async function startLndWith(options: LndOptions, clock: ScaledClock): Promise<Lnd> {
  const { seed, lightning = createLightningNetwork() } = options;
  const random = seed === undefined ? createSystemRandom() : createSeededRandom(seed);
  const folder = createRunFolder("lnd");
  const removeFolder = () => rmSync(folder, { recursive: true, force: true });
  const payments = new ScriptedPayments(lightning);
  const history = createRequestHistory({ clock, limits: options.history, secrets });
  const counter = new UsageCounter();
  const ended = new AbortController();
  let htlcIndex = 0;
  try {
    const node = await RestartableNode.start({
      configure: (ports) => readFlags(join(folder, "lnd"), ports, options),
      clock,
      random,
      lightning: payments,
      machine: scratchMachine,
      log: silentLog,
      interceptors: history.interceptors,
      counters: [counter],
      describeEnd: (message) => `startLnd: ${message}`,
    });
    const stop = async () => {
      ended.abort(new Error("the node was stopped"));
      await node.end();
      removeFolder();
    };
    const { network, tls, macaroons } = node.config;
    const { certPath } = tls;
    const macaroonPath = macaroons.paths.admin;
    return {
      rpcAddress: node.ports.rpc,
      restUrl: `https://${node.ports.rest}`,
      cert: readFileSync(certPath, "utf8"),
      certPath,
      get macaroon() {
        return readFileSync(macaroonPath, "hex");
      },
      macaroonPath,
      get state() {
        return node.process.state;
      },
      history: createLndHistory(history, counter),
      release: () => node.override({ holdIn: null }),
      override: (changes) => node.override(changes),
      payInvoice: (request, amountMsat) => {
        const blockHeight = lightning.ledger?.chain.tip.height ?? 1;
        const paid = { request, chain: network, amountMsat, blockHeight };
        return payFromOutside(lightning, { ...paid, htlcIndex: htlcIndex++ }, ended.signal);
      },
      decidePayments: (decide) => payments.decideWith(decide),
      pause: () => clock.setSpeed(0),
      resume: () => clock.setSpeed(1),
      advance: async (duration) => clock.advance(durationMs(duration)),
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

function readFlags(
  lndDir: string,
  { rpc, rest }: NodePorts,
  { flags = [], version, holdIn }: LndOptions,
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
    ...flags,
  ]);
  if (outcome.outcome === "config") return outcome.config;
  const { stderr, hint = "" } = outcome;
  throw new Error(`startLnd: ${stderr.at(-1) ?? "the flags ask for no node"} ${hint}`.trimEnd());
}

/** The options of `startLnd`. */
const lndOptionTable: OptionTable<LndOptions> = {
  ...nodeOptionTable,
  holdIn: true,
  lightning: true,
};
