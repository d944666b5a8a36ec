import { join } from "node:path";
import {
  type Clock,
  createScaledClock,
  createSeededRandom,
  createSystemRandom,
  type Duration,
  type ScaledClock,
} from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { LinkRegistry } from "@leaderlab/cluster-faults/links";
import { type LightningNetwork, ScriptedPayments } from "@leaderlab/lnd-lightning";
import { openScratchStore } from "@leaderlab/lnd-node";
import { createRunFolder, removeRunFolder, removeRunFolders } from "@leaderlab/lnd-node/run-folder";
import { createCounterparty, NodeDirectory } from "@leaderlab/lnd-sim";
import { toCounterpartyPeer } from "../cluster/cluster-counterparty.ts";
import { ClusterNode } from "../cluster/cluster-node.ts";
import { startUntilServing } from "../cluster/cluster-peers.ts";
import { getNodeFlags } from "../cluster/get-node-flags.ts";
import { createRecordingTimeControl } from "../cluster/recorded-time-control.ts";
import { FlagsError } from "../runtimes/flags-error.ts";
import { PendingWork } from "../runtimes/sockets/pending-work.ts";
import { SocketsHost } from "../runtimes/sockets/sockets-host.ts";
import { isScaled, SocketsTime } from "../runtimes/sockets/sockets-time.ts";
import { TimeError } from "../time/time-error.ts";
import { createTimeline, type Timeline } from "../timeline/timeline.ts";
import { type Lnd, type LndOptions, type SharedControls, toLnd } from "./lnd.ts";

/** Creates the clock for the `clock` option. A "virtual" one starts paused. */
export function createClock(caller: string, option: LndOptions["clock"] = "real"): ScaledClock {
  const base: Clock = typeof option === "string" ? createRealClock() : option;
  if ("runUntil" in base) {
    throw new TypeError(
      `${caller}: lnd cannot start on a clock from createVirtualClock. Pass clock: "virtual", or share createScaledClock(createRealClock()).`,
    );
  }
  const clock = isScaled(base) ? base : createScaledClock(base);
  if (option === "virtual") clock.setSpeed(0);
  return clock;
}

/**
 * The nodes of one `startLnd` or `startNetwork` call. They are a cluster's nodes, but have no etcd.
 * The counterparty takes the first to be the app's, and the others as peers.
 */
export class NodeGroup {
  readonly nodes: Lnd[] = [];
  readonly directory: NodeDirectory;
  readonly shared: SharedControls;
  readonly #clusterNodes: ClusterNode[] = [];
  readonly #clock: ScaledClock;
  readonly #lightning: LightningNetwork;
  readonly #links = new LinkRegistry();
  readonly #work = new PendingWork();
  readonly #time: SocketsTime;
  readonly #timeline: Timeline;
  readonly #disposed = new AbortController();

  constructor(clock: ScaledClock, lightning: LightningNetwork, seed: number | undefined) {
    this.#clock = clock;
    this.#lightning = lightning;
    this.#timeline = createTimeline(clock);
    const traffic = () => this.#links.traffic;
    this.#time = new SocketsTime({ clock, traffic, work: this.#work, hasExternalEtcd: false });
    const timeoutClock = createRealClock();
    lightning.deliveries?.start(timeoutClock);
    lightning.collections.start(timeoutClock);
    this.directory = new NodeDirectory({
      lightning,
      clock,
      timeoutClock,
      signal: this.#disposed.signal,
      chainHint: "pass { chain: true } to startLnd, or use startNetwork",
      network: () => this.#clusterNodes[0]?.network ?? "regtest",
      nodes: () =>
        this.#clusterNodes.map((node, index) =>
          Object.assign(toCounterpartyPeer(node, this.nodes[index] as Lnd), { isPeer: index > 0 }),
        ),
      addPeer: (alias) =>
        this.start(alias, { alias, ...(seed !== undefined && { seed: seed + 1 }) }),
      calls: () => this.#clusterNodes.flatMap(({ calls }) => calls),
    });
    const time = createRecordingTimeControl(this.#time, clock, this.#timeline);
    const counterparty = createCounterparty(this.directory);
    const advance = async (duration: Duration) => {
      if (clock.speed === 0) return time.advance(duration);
      throw new TimeError(
        'advance: time is running. Call time.pause() first, or start with { clock: "virtual" }.',
      );
    };
    this.shared = { time, advance, setSpeed: time.setSpeed, counterparty };
    // A node that is stopped keeps its files, and a test may never dispose of it.
    process.off("exit", removeRunFolders).on("exit", removeRunFolders);
  }

  /** Awaits `work`, and lets a paused clock run in the meantime. */
  readonly finish = <T>(work: Promise<T>): Promise<T> => this.#time.runUntilSettled(work);

  /** Adds a node with a new wallet, and resolves when it is serving or held. */
  async start(name: string, options: LndOptions): Promise<Lnd> {
    const lnd = this.#add(name, options);
    try {
      if (options.holdIn === "LOCKED") {
        // Only a wallet that exists can be locked, so a first process creates it.
        lnd.release();
        await lnd.start();
        await lnd.stop();
        lnd.override({ holdIn: "LOCKED" });
      }
      await lnd.start();
      return lnd;
    } catch (error) {
      await lnd[Symbol.asyncDispose]();
      throw error;
    }
  }

  /** Kills all nodes, and deletes their files. */
  readonly dispose = async (): Promise<void> => {
    this.#disposed.abort(new Error("the lab was stopped"));
    await Promise.all(this.nodes.map((node) => node[Symbol.asyncDispose]()));
  };

  #add(name: string, options: LndOptions): Lnd {
    this.#disposed.signal.throwIfAborted();
    const [clock, timeline, finish] = [this.#clock, this.#timeline, this.finish];
    const { seed, random = seed === undefined ? createSystemRandom() : createSeededRandom(seed) } =
      options;
    const folder = createRunFolder("lnd");
    const addresses = { rpcAddress: "127.0.0.1:0", restAddress: "127.0.0.1:0" };
    const lndDir = join(folder, "lnd");
    // As in a lab, only a restart takes the time of lnd's startup steps.
    let isFirstStart = true;
    const host = new SocketsHost(
      {
        name,
        clock,
        random,
        registry: this.#links,
        work: this.#work,
        stopSignal: this.#disposed.signal,
        isOwnEtcd: () => false,
        labEnvironment: { openLocalStore: openScratchStore, startsQuickly: () => isFirstStart },
      },
      { ...addresses, folder: lndDir, passwordFile: "" },
    );
    const payments = new ScriptedPayments(this.#lightning);
    try {
      const node = new ClusterNode(
        { ...addresses, ...standaloneSettings, name, lndDir, furtherFlags: toFlags(options) },
        { host, timeline, clock, finish, lightning: payments, history: options.history ?? {} },
      );
      const lnd = toLnd(node, {
        shared: this.shared,
        directory: this.directory,
        payments,
        finish,
        clock,
        async start() {
          await startUntilServing(node, timeline);
          isFirstStart = false;
        },
        cleanUp: () => host.machine.removeLinks().finally(() => removeRunFolder(folder)),
      });
      this.#clusterNodes.push(node);
      this.nodes.push(lnd);
      return lnd;
    } catch (error) {
      removeRunFolder(folder);
      if (!(error instanceof FlagsError)) throw error;
      throw new RangeError(`startLnd: ${error.message} ${error.hint}`.trimEnd());
    }
  }
}

/** A node with a local database, which needs neither etcd nor a password. */
const standaloneSettings = {
  database: { backend: "bolt", hasElection: false },
  passwordFile: undefined,
  etcd: undefined,
  namespace: "",
  electionPrefix: "",
  sessionTtlSeconds: 0,
} as const;

function toFlags({ holdIn, alias, ...options }: LndOptions): readonly string[] {
  return [
    "--noseedbackup",
    holdIn === undefined ? "--sim.synced-to-chain" : `--sim.hold-in=${holdIn}`,
    ...(alias === undefined ? [] : [`--alias=${alias}`]),
    ...getNodeFlags(options, 0),
  ];
}
