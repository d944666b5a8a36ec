import { type Clock, LinkedAbortController } from "@leaderlab/clock";
import { allowsDirectPayments } from "@leaderlab/lnd-sim";
import { conflict, stopped } from "../messages/refusals.ts";
import type { LabNodes } from "../nodes/lab-nodes.ts";
import type { LabPoints } from "../points/lab-points.ts";
import { NodeBooks } from "./node-books.ts";
import { Sweep } from "./sweep.ts";
import type { FailAtOptions, SweepOptions, SweepReport } from "./sweep-options.ts";
import { readFailure, readSweepOptions, type SweepSettings } from "./sweep-settings.ts";

const paceIntervalMs = 10;
/** Caps each advance, so that a slow machine does not build up a backlog. */
const maxAdvanceMs = 500;

/** Gives a lab's points to one user at a time: a sweep, or `failAt`. */
export class LabSweeps {
  readonly #nodes: LabNodes;
  readonly #points: LabPoints;
  readonly #realClock: Clock;

  /** `realClock` is never paused. */
  constructor(nodes: LabNodes, points: LabPoints, realClock: Clock) {
    this.#nodes = nodes;
    this.#points = points;
    this.#realClock = realClock;
  }

  /** Implements `Lab.failAt`. */
  async failAt(point: string | null, options?: FailAtOptions): Promise<void> {
    const failure = readFailure(point, options);
    this.#requireIdle("arm a point");
    await this.#points.reset(failure);
  }

  /** Implements `Lab.sweep`, but throws at once if the sweep cannot start. `signal` cancels it. */
  start(options: SweepOptions, signal?: AbortSignal): Promise<SweepReport> {
    const settings = readSweepOptions(options);
    const { cluster, deps } = this.#nodes;
    this.#requireIdle("sweep");
    if (cluster.nodes.length > 1 && cluster.proxy === undefined) {
      throw conflict(
        (spell) =>
          `cannot sweep: nothing leads your app to the next leader. Start the lab with ${spell("proxy", true)}.`,
      );
    }
    if (allowsDirectPayments(deps.lightning)) {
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
      void this.#keepPace(link.signal).catch(() => {});
      return await new Sweep(settings, deps).run();
    } catch (error) {
      throw cluster.peers.signal.aborted ? stopped("cannot sweep: the lab was stopped") : error;
    } finally {
      link.abort();
      points.failover?.endOutage();
      points.disarm();
      points.isSweeping = false;
    }
  }

  /** Advances a virtual clock by the real time that passes, because the app runs in real time. */
  async #keepPace(signal: AbortSignal): Promise<never> {
    const clock = this.#realClock;
    for (let lastMs = clock.now(); ; ) {
      await clock.sleep(paceIntervalMs, signal);
      const elapsedMs = clock.now() - lastMs;
      lastMs += elapsedMs;
      await this.#nodes.cluster.advanceIfPaused(Math.min(elapsedMs, maxAdvanceMs));
    }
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
