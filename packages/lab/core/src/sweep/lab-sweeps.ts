import { type Clock, LinkedAbortController } from "@leaderlab/clock";
import { allowsDirectPayments, type MissedEvent } from "@leaderlab/lnd-lightning";
import { conflict, stopped } from "../messages/refusals.ts";
import type { LabNodes } from "../nodes/lab-nodes.ts";
import type { LabPoints } from "../points/lab-points.ts";
import { LabTracer } from "../trace/lab-tracer.ts";
import { saveTrace } from "../trace/save-trace.ts";
import type { Trace } from "../trace/trace.ts";
import { NodeBooks } from "./node-books.ts";
import { sweep } from "./sweep.ts";
import { addLastLines } from "./sweep-errors.ts";
import type { FailAtOptions, SweepOptions, SweepReport } from "./sweep-options.ts";
import {
  readFault,
  readSweepOptions,
  type SweepSettings,
  type SweptLab,
} from "./sweep-settings.ts";

/** What the HTTP API and the standard flows can do with a sweep besides setting its options. */
export interface SweepControls {
  /** Cancels the sweep. */
  readonly signal?: AbortSignal;
  /** Receives the trace up to each fault that goes wrong. The sweep then saves none itself. */
  onTrace?(fault: string, trace: Trace): void;
}

/** Gives a lab's points to one user at a time: a sweep, or `failAt`. */
export class LabSweeps {
  readonly tracer: LabTracer;
  readonly #nodes: LabNodes;
  readonly #points: LabPoints;
  readonly #realClock: Clock;
  /** Undefined until a locked wallet, whose coins are unknown, has been unlocked. */
  #initialMsat: number | undefined;

  /** `realClock` is never paused. */
  constructor(nodes: LabNodes, points: LabPoints, realClock: Clock) {
    this.#nodes = nodes;
    this.#points = points;
    this.#realClock = realClock;
    const openBooks = () => {
      this.#initialMsat = new NodeBooks(nodes).worthMsat;
    };
    if (nodes.deps.options.isLocked) nodes.onceServing(openBooks);
    else openBooks();
    this.tracer = new LabTracer(nodes, this, realClock);
  }

  /** Returns the changes that the app has not been sent. */
  listMissed(): readonly MissedEvent[] {
    return new NodeBooks(this.#nodes).listOpenItems().missed;
  }

  /** What your node has gained since the lab started. */
  get gainedMsat(): number {
    if (this.#initialMsat === undefined) return 0;
    return new NodeBooks(this.#nodes).worthMsat - this.#initialMsat;
  }

  /** Implements `Lab.failAt`. */
  async failAt(point: string | null, options?: FailAtOptions): Promise<void> {
    this.#requireIdle("arm a point");
    await this.#points.reset(readFault(point, options, this.#traits));
  }

  /** Implements `Lab.sweep`, but throws at once if the sweep cannot start. */
  start(options: SweepOptions, controls: SweepControls = {}): Promise<SweepReport> {
    const { cluster } = this.#nodes;
    this.#requireIdle("sweep");
    const traits = this.#traits;
    const settings = readSweepOptions(options, traits);
    if (cluster.nodes.length > 1 && cluster.proxy === undefined) {
      throw conflict(
        (spell) =>
          `cannot sweep: nothing leads your app to the next leader. Start the lab with ${spell("proxy", true)}.`,
      );
    }
    if (!traits.hasChannels) {
      throw conflict(
        "cannot sweep: payments move no funds in a lab without channels. Open one first.",
      );
    }
    this.#points.isSweeping = true;
    return this.#sweep(settings, controls);
  }

  async #sweep(settings: SweepSettings, { signal, onTrace }: SweepControls): Promise<SweepReport> {
    const { cluster, lifecycle } = this.#nodes;
    const { waits } = lifecycle;
    const [points, realClock] = [this.#points, this.#realClock];
    const link = new LinkedAbortController(cluster.peers.signal, signal);
    let first: { readonly fault: string; readonly trace: Trace } | undefined;
    // Later runs could push the calls of a failure out of the nodes' logs.
    const onFailure = (fault: string) => {
      if (onTrace) onTrace(fault, this.tracer.capture());
      else first ??= { fault, trace: this.tracer.capture() };
    };
    try {
      await points.reset();
      await waits.forLeader();
      const deps = {
        points,
        realClock,
        waits,
        books: new NodeBooks(this.#nodes),
        signal: link.signal,
        onFailure,
      };
      // The app runs in real time, so a virtual clock has to keep up with it.
      const pace = { keepsPace: true, timeoutMs: Number.POSITIVE_INFINITY, signal: link.signal };
      waits.poll(() => false, pace).catch(() => {});
      return await sweep(settings, deps);
    } catch (error) {
      if (cluster.peers.signal.aborted) throw stopped("cannot sweep: the lab was stopped");
      const save = () =>
        saveTrace(first?.trace ?? this.tracer.capture(), `sweep ${first?.fault ?? ""}`);
      throw addLastLines(error, settings.program, onTrace ? undefined : save);
    } finally {
      link.abort();
      points.injection?.endEarly();
      points.disarm();
      points.isSweeping = false;
    }
  }

  get #traits(): SweptLab {
    const { cluster, deps } = this.#nodes;
    const releases = cluster.nodes.map(({ lndRelease }) => lndRelease);
    const hasChannels = !allowsDirectPayments(deps.lightning);
    const { program } = this.#nodes;
    const isCluster = cluster.nodes.length > 1;
    return { releases, hasChannels, isReal: deps.real !== undefined, program, isCluster };
  }

  #requireIdle(description: string): void {
    const { nodes, peers } = this.#nodes.cluster;
    if (peers.signal.aborted) throw stopped(`cannot ${description}: the lab was stopped`);
    if (nodes.length === 0) {
      throw conflict(
        (spell) =>
          `cannot ${description}: the lab has only peers. Start it with ${spell("nodes", 2)}.`,
      );
    }
    if (this.#points.isSweeping) {
      throw conflict(
        `cannot ${description}: a sweep is running. Wait for it, or start another lab.`,
      );
    }
  }
}
