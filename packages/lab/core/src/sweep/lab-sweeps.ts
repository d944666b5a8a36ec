import { type Clock, LinkedAbortController } from "@leaderlab/clock";
import { allowsDirectPayments } from "@leaderlab/lnd-lightning";
import { conflict, stopped } from "../messages/refusals.ts";
import type { LabNodes } from "../nodes/lab-nodes.ts";
import type { LabPoints } from "../points/lab-points.ts";
import type { LabTraits } from "../points/point-table.ts";
import { NodeBooks } from "./node-books.ts";
import { sweep } from "./sweep.ts";
import { addProgram } from "./sweep-errors.ts";
import type { FailAtOptions, SweepOptions, SweepReport } from "./sweep-options.ts";
import { readFault, readSweepOptions, type SweepSettings } from "./sweep-settings.ts";

/** Gives a lab's points to one user at a time: a sweep, or `failAt`. */
export class LabSweeps {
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

  /** Implements `Lab.sweep`, but throws at once if the sweep cannot start. `signal` cancels it. */
  start(options: SweepOptions, signal?: AbortSignal): Promise<SweepReport> {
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
    return this.#sweep(settings, signal);
  }

  async #sweep(settings: SweepSettings, canceled: AbortSignal | undefined): Promise<SweepReport> {
    const { cluster, lifecycle } = this.#nodes;
    const { waits } = lifecycle;
    const [points, realClock] = [this.#points, this.#realClock];
    const link = new LinkedAbortController(cluster.peers.signal, canceled);
    try {
      await points.reset();
      await waits.forLeader();
      const deps = {
        points,
        realClock,
        waits,
        books: new NodeBooks(this.#nodes),
        signal: link.signal,
      };
      // The app runs in real time, so a virtual clock has to keep up with it.
      const pace = { keepsPace: true, timeoutMs: Number.POSITIVE_INFINITY, signal: link.signal };
      waits.poll(() => false, pace).catch(() => {});
      return await sweep(settings, deps);
    } catch (error) {
      if (cluster.peers.signal.aborted) throw stopped("cannot sweep: the lab was stopped");
      throw addProgram(error, settings.program);
    } finally {
      link.abort();
      points.injection?.endEarly();
      points.disarm();
      points.isSweeping = false;
    }
  }

  get #traits(): LabTraits & { readonly program: string } {
    const { cluster, deps } = this.#nodes;
    const releases = cluster.nodes.map(({ lndRelease }) => lndRelease);
    const hasChannels = !allowsDirectPayments(deps.lightning);
    return { releases, hasChannels, isReal: deps.real !== undefined, program: this.#nodes.program };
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
