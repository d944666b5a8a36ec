import type { Clock } from "@leaderlab/clock";
import { getLastCallOrder } from "@leaderlab/lnd-sim";
import type { LabNodes } from "../nodes/lab-nodes.ts";
import type { Trace, TraceMark } from "./trace.ts";

/** A test that outlasts this many others gets a summary from the start of the lab. */
const maxMarks = 1000;

/** What a tracer reads from your node. */
export interface TracedBooks {
  readonly gainedMsat: number;
  listMissed(): Trace["missed"];
}

/** Takes traces of a lab. It records nothing itself, since the timeline and the call logs do. */
export class LabTracer {
  readonly #nodes: LabNodes;
  readonly #books: TracedBooks;
  readonly #realClock: Clock;
  readonly #marks: [TraceMark, ...TraceMark[]];

  constructor(nodes: LabNodes, books: TracedBooks, realClock: Clock) {
    this.#nodes = nodes;
    this.#books = books;
    this.#realClock = realClock;
    this.#marks = [this.#readMark()];
  }

  /** Records the end of a test. The summaries of later tests start from here. */
  mark(): void {
    if (this.#marks.push(this.#readMark()) > maxMarks) this.#marks.splice(1, 1);
  }

  capture(): Trace {
    const { cluster, program, deps } = this.#nodes;
    return {
      program,
      isReal: deps.real !== undefined,
      events: [...cluster.timeline.events],
      logs: [...cluster.nodes, ...cluster.peers.nodes].map((node) => node.snapshotCalls()),
      marks: [...this.#marks],
      end: this.#readMark(),
      missed: this.#books.listMissed(),
    };
  }

  #readMark(): TraceMark {
    const { timeline, clock } = this.#nodes.cluster;
    return {
      seq: timeline.events.at(-1)?.seq ?? 0,
      order: getLastCallOrder(),
      unixMs: clock.unixNow(),
      realUnixMs: Math.floor(this.#realClock.unixNow()),
      gainedMsat: this.#books.gainedMsat,
    };
  }
}
