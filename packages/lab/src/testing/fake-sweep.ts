import { createVirtualClock } from "@leaderlab/clock";
import { type ArmedFailure, Failover } from "../points/failover.ts";
import type { OpenItems } from "../sweep/node-books.ts";
import { Sweep, type SweepDeps } from "../sweep/sweep.ts";
import type { SweepOptions } from "../sweep/sweep-options.ts";
import { readSweepOptions } from "../sweep/sweep-settings.ts";

/** A lab that is only data. A test's `run` plays the app: it calls `pass`, and changes the books. */
export class FakeSweepLab {
  readonly clock = createVirtualClock(0, { settle: "microtasks" });
  readonly lines: string[] = [];
  /** How many payments the node has made. */
  paymentCount = 0;
  openItems: OpenItems = { missed: [], held: [], inFlight: [] };
  #armed: ArmedFailure | undefined;
  readonly points = {
    status: { passed: [] as string[] },
    subscriptions: [] as string[],
    failover: undefined as Failover | undefined,
    recovery: Promise.resolve(),
    onChainSendCount: 0,
    disarm: () => {
      this.#armed = undefined;
    },
    reset: async (failure?: ArmedFailure) => {
      Object.assign(this.points, { status: { passed: [] }, failover: undefined });
      this.#armed = failure;
    },
  };
  readonly books = {
    worthMsat: 0,
    activeChannelCount: 1,
    listOpenItems: () => this.openItems,
    countPayments: () => {
      const initial = this.paymentCount;
      return () => {
        const count = this.paymentCount - initial;
        return { attempted: count, succeeded: count };
      };
    },
  };

  /** Passes a point. If it is the armed one, returns the kind of its fault. */
  pass(point: string): string | undefined {
    const failure = this.#armed;
    this.points.status.passed.push(point);
    if (failure?.point !== point) return undefined;
    this.#armed = undefined;
    this.points.failover = new Failover(failure, { name: "lnd-1" } as never);
    this.points.recovery = this.clock.sleep(failure.outageMs);
    return failure.by;
  }

  /** Runs a sweep on the virtual clock. By default, the app only creates an invoice. */
  async sweep(options: Partial<SweepOptions>) {
    const settings = readSweepOptions({
      run: () => this.pass("before:AddInvoice"),
      check: () => {},
      log: (line) => this.lines.push(line),
      ...options,
    });
    const { points, books, clock: realClock } = this;
    const [waits, { signal }] = [{ poll: async () => undefined }, new AbortController()];
    const deps = { points, books, waits, realClock, signal } as unknown as SweepDeps;
    let hasEnded = false;
    const report = new Sweep(settings, deps).run().finally(() => {
      hasEnded = true;
    });
    report.catch(() => {});
    await this.clock.runUntil(() => hasEnded, "1h");
    return report;
  }
}
