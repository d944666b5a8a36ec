import type { Clock } from "@leaderlab/clock";
import { getLastCallOrder } from "@leaderlab/lnd-sim";
import type { LabNodes } from "../nodes/lab-nodes.ts";
import type { Trace, TraceMark } from "./trace.ts";

/** What a tracer reads from your node. */
export interface TracedBooks {
  readonly gainedMsat: number;
  listMissed(): readonly { readonly message: string; readonly unixMs: number }[];
}

/** Takes traces of a lab. It records nothing itself, since the timeline and the call logs do. */
export class LabTracer {
  readonly #nodes: LabNodes;
  readonly #books: TracedBooks;
  readonly #realClock: Clock;
  #start: { readonly mark: TraceMark; readonly gainedMsat: number; readonly realUnixMs: number };

  constructor(nodes: LabNodes, books: TracedBooks, realClock: Clock) {
    this.#nodes = nodes;
    this.#books = books;
    this.#realClock = realClock;
    this.#start = this.#readStart();
  }

  /** Notes that a test has ended, so that the next summary leaves it out. */
  mark(): void {
    this.#start = this.#readStart();
  }

  capture(): Trace {
    const { cluster, program } = this.#nodes;
    const { mark, gainedMsat, realUnixMs } = this.#start;
    const missed = this.#books.listMissed().filter(({ unixMs }) => unixMs >= realUnixMs);
    return {
      program,
      events: [...cluster.timeline.events],
      logs: [...cluster.nodes, ...cluster.peers.nodes].map((node) => node.snapshotCalls()),
      mark,
      gainedMsat: this.#books.gainedMsat - gainedMsat,
      missed: missed.map(({ message }) => message),
    };
  }

  #readStart() {
    const { timeline, clock } = this.#nodes.cluster;
    const seq = timeline.events.at(-1)?.seq ?? 0;
    return {
      mark: { seq, order: getLastCallOrder(), unixMs: clock.unixNow() },
      gainedMsat: this.#books.gainedMsat,
      realUnixMs: Math.floor(this.#realClock.unixNow()),
    };
  }
}
