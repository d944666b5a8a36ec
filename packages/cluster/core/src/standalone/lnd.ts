import type { Clock, Duration, Random } from "@leaderlab/clock";
import type { DecidePayment, LightningNetwork, ScriptedPayments } from "@leaderlab/lnd-lightning";
import type { WalletState } from "@leaderlab/lnd-node";
import { type Counterparty, type NodeDirectory, payAndSettle } from "@leaderlab/lnd-sim";
import { is } from "@leaderlab/options";
import type { HistoryLimits } from "@leaderlab/rpc";
import pLimit from "p-limit";
import type { ClusterNode } from "../cluster/cluster-node.ts";
import { NodeStateError } from "../cluster/node-state-error.ts";
import type { TimeControl } from "../time/time-control.ts";

export interface LndOptions {
  /** The lnd version to simulate, such as "0.19". Default: $LEADERLAB_LND_VERSION, or the newest. */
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
  /** Lets nodes pay each other any amount until there is a channel. Default: false. */
  readonly directPayments?: boolean;
  /** Limits for the call history, or false to keep none. */
  readonly history?: HistoryLimits | false;
}

/** What the nodes of one `startLnd` or `startNetwork` call share. */
export interface SharedControls {
  /** Controls the nodes' clock. After `time.pause()` they still answer calls. */
  readonly time: TimeControl;
  /** Advances a paused clock by milliseconds, or by a duration such as "90s". */
  advance(duration: Duration): Promise<void>;
  /** Sets the clock's speed, from 0 (paused) to 1000, where 1 is real time. */
  setSpeed(speed: number): void;
  /** Acts as the other party. It takes the first node to be your app's, and any others as peers. */
  readonly counterparty: Counterparty;
}

type NodeMembers = Pick<
  ClusterNode,
  | "name"
  | "grpcHost"
  | "restUrl"
  | "cert"
  | "certPath"
  | "macaroon"
  | "macaroonPath"
  | "state"
  | "history"
  | "isPaused"
  | "release"
  | "override"
  | "pause"
  | "resume"
>;

/**
 * A simulated lnd for a test. Disposing of it kills it and deletes its files. Otherwise they are
 * deleted when your process exits.
 */
export interface Lnd extends NodeMembers, SharedControls, AsyncDisposable {
  /** @internal The port of `grpcHost` on 127.0.0.1. */
  readonly rpcAddress: string;
  /**
   * Pays an invoice. Resolves with the preimage once it is settled, and rejects with a `PaymentError`.
   *
   * This node pays another node's invoice, and another node pays its own. While payments are direct,
   * the money comes from outside. `counterparty.pay` returns more.
   */
  payInvoice(request: string, amountMsat?: bigint): Promise<string>;
  /**
   * Decides the result of the node's outgoing payments. They need a channel or `directPayments`.
   *
   * @example
   * lnd.decidePayments(() => ({ failure: "FAILURE_REASON_NO_ROUTE" }));
   */
  decidePayments(decide: DecidePayment): void;
  /** Kills the node if it is running, like SIGKILL. It keeps its wallet. */
  kill(): Promise<void>;
  /**
   * Stops the node if it is running, like SIGTERM, and waits for it to exit. It keeps its wallet. A
   * paused node is resumed first, and one that takes more than 10 s is killed with a warning.
   */
  stop(): Promise<void>;
  /**
   * Starts the node unless it is running, with the same wallet, ports and overrides. Resolves when
   * it is serving or held, and rejects if it exits before then.
   */
  start(): Promise<void>;
  /** Stops the node if it is running, then starts it again. */
  restart(): Promise<void>;
}

interface LndDeps {
  readonly shared: SharedControls;
  readonly directory: NodeDirectory;
  readonly payments: ScriptedPayments;
  readonly clock: Clock;
  finish<T>(work: Promise<T>): Promise<T>;
  /** Starts the node unless it is running, and waits until it is serving or held. */
  start(): Promise<void>;
  /** Releases the node's ports, and deletes its files. */
  cleanUp(): Promise<void>;
}

const stopTimeoutMs = 10_000;

/** Presents a cluster's node as an `Lnd`, whose actions wait for their result and can be repeated. */
export function toLnd(node: ClusterNode, deps: LndDeps): Lnd {
  const { name } = node;
  const queue = pLimit(1);
  const disposed = new AbortController();
  const kill = async () => (node.isUp ? node.kill() : undefined);
  const start = async () => {
    if (disposed.signal.aborted)
      throw new NodeStateError(`cannot start ${name}: its files were deleted. Start a new node.`);
    await deps.finish(deps.start());
  };
  const stop = () => deps.finish(stopInTime(node, deps.clock));
  // The addresses and the certificate are known only once the node has started.
  // biome-ignore format: One getter per line is easier to scan.
  return {
    ...deps.shared,
    name,
    certPath: node.certPath,
    macaroonPath: node.macaroonPath,
    history: node.history,
    get grpcHost() { return node.grpcHost; },
    get rpcAddress() { return node.rpcAddress; },
    get restUrl() { return node.restUrl; },
    get cert() { return node.cert; },
    get macaroon() { return node.macaroon; },
    get state() { return node.state; },
    get isPaused() { return node.isPaused; },
    release: () => node.release(),
    override: (changes) => node.override(changes),
    pause: () => node.pause(),
    resume: () => node.resume(),
    kill,
    stop: () => queue(stop),
    start: () => queue(start),
    restart: () => queue(() => stop().then(start)),
    payInvoice: async (request, amountMsat) =>
      payAndSettle(name, request, readAmount(amountMsat), deps.directory, disposed.signal),
    decidePayments(decide) {
      // Untyped programs may pass nothing, which leaves the decision to the network again.
      if (decide !== undefined) is.callback(decide, "decidePayments: the argument");
      deps.payments.decideWith(decide);
    },
    async [Symbol.asyncDispose]() {
      disposed.abort(new Error("the node was stopped"));
      // The kill is refused only if the node has exited in the meantime.
      await kill().catch(() => {});
      await queue(deps.cleanUp);
    },
  };
}

async function stopInTime(node: ClusterNode, clock: Clock): Promise<void> {
  if (node.isPaused) await node.resume();
  const exited = new AbortController();
  const deadline = clock.sleep(stopTimeoutMs, exited.signal).then(
    () =>
      process.emitWarning(
        `${node.name} did not stop within ${stopTimeoutMs / 1000} s, so it was killed.`,
      ),
    () => {},
  );
  await node.end(deadline).finally(() => exited.abort());
}

/** Validates the amount of `payInvoice`, which untyped programs may give as a number. */
function readAmount(amountMsat: bigint | undefined): bigint | undefined {
  if (amountMsat === undefined) return undefined;
  const amount = typeof amountMsat === "bigint" ? Number(amountMsat) : amountMsat;
  is.integer(0)(amount, "payInvoice: the amount in millisatoshis");
  return BigInt(amountMsat);
}
