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

/** Fields that hold passwords, seeds or macaroons. The history redacts them. */
const secretFields: ReadonlySet<string> = new Set([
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
  // Middleware messages contain macaroons too, in metadata and in encoded messages.
  "raw_macaroon",
  "metadata_pairs",
  "request",
  "response",
  "feedback",
  "wallet_password",
]);

export interface LndOptions {
  /** The lnd version to simulate, such as "0.19". Default: $LEADERLAB_LND_VERSION, or "master". */
  readonly version?: string;
  /** With "virtual", the clock starts paused and only `advance` moves it. Default "real". */
  readonly clock?: "real" | "virtual";
  /** Makes keys, invoices and macaroons reproducible. Default: random. */
  readonly seed?: number;
  /** Holds the node in this state until `release` is called. */
  readonly holdIn?: WalletState;
  /** Extra lnd flags, such as `--alias=alice`. */
  readonly flags?: readonly string[];
  /**
   * A network shared with other nodes, so that they can pay each other. Default: a private network.
   */
  readonly lightning?: LightningNetwork;
  /** Limits for the call history, or false to keep none. */
  readonly history?: HistoryLimits | false;
}

/** A simulated lnd for a test. */
export interface Lnd extends AsyncDisposable {
  /** The gRPC address, `127.0.0.1:PORT`. */
  readonly rpcAddress: string;
  /** The REST URL, `https://127.0.0.1:PORT`. */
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
  override(changes: Partial<OverrideSettings>): void;
  /**
   * Pays one of this node's invoices from outside. Resolves with the preimage once the invoice is
   * settled, and rejects if the node refuses the payment.
   */
  payInvoice(request: string, amountMsat?: bigint): Promise<string>;
  /**
   * Decides the result of the node's outgoing payments.
   *
   * @example
   * lnd.decidePayments(() => ({ failure: "FAILURE_REASON_NO_ROUTE" }));
   */
  decidePayments(decide: DecidePayment): void;
  /** Pauses the node's clock until `resume` is called. */
  pause(): void;
  resume(): void;
  /**
   * Advances a paused clock by milliseconds, or by a duration such as `90s`. Rejects if the clock
   * is running.
   */
  advance(duration: number | string): Promise<void>;
  /** Kills the node, as SIGKILL does. Its files are kept, so `restart` can start it again. */
  kill(): Promise<void>;
  /**
   * Restarts the node with the same wallet, database, ports and overrides. Resolves when it is
   * serving or held, and rejects if it exits before then.
   */
  restart(): Promise<void>;
  /** Stops the node and deletes its files. */
  stop(): Promise<void>;
}

/**
 * Starts a simulated lnd with a new wallet on free ports, without leader election. Resolves when it
 * is serving or held, and rejects if a flag is invalid.
 *
 * @example
 * await using lnd = await startLnd({ flags: ["--alias=alice"] });
 * console.log(lnd.restUrl, lnd.macaroon);
 */
export async function startLnd(options: LndOptions = {}): Promise<Lnd> {
  checkOptions("startLnd", options, lndOptionTable);
  const clock = createScaledClock(createRealClock());
  const lnd = await startLndWithClock(options, clock);
  if (options.clock === "virtual") clock.setSpeed(0);
  return lnd;
}

/** Like `startLnd`, on a clock that several nodes share. */
export async function startLndWithClock(options: LndOptions, clock: ScaledClock): Promise<Lnd> {
  const { seed, lightning = createLightningNetwork() } = options;
  const random = seed === undefined ? createSystemRandom() : createSeededRandom(seed);
  const folder = createRunFolder("lnd");
  const removeFolder = () => rmSync(folder, { recursive: true, force: true });
  const payments = new ScriptedPayments(lightning);
  const history = createRequestHistory({ clock, limits: options.history, secrets: secretFields });
  const counter = new UsageCounter();
  const stopping = new AbortController();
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
      stopping.abort(new Error("the node was stopped"));
      await node.dispose();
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
        const payment = { request, chain: network, amountMsat, blockHeight };
        return payFromOutside(lightning, { ...payment, htlcIndex: htlcIndex++ }, stopping.signal);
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
  throw new Error(
    `startLnd: ${stderr.at(-1) ?? "these flags make lnd exit without starting a node"} ${hint}`.trimEnd(),
  );
}

/** The options of `startLnd`. */
const lndOptionTable: OptionTable<LndOptions> = {
  ...nodeOptionTable,
  holdIn: true,
  lightning: true,
};
