import { createVirtualClock } from "@leaderlab/clock";
import { latestRelease } from "@leaderlab/lnd-node";
import type { ArmedFault } from "../points/faults/fault-kind.ts";
import { Injection } from "../points/injection.ts";
import type { OpenItems } from "../sweep/node-books.ts";
import { sweep } from "../sweep/sweep.ts";
import type { SweepOptions } from "../sweep/sweep-options.ts";
import { readSweepOptions } from "../sweep/sweep-settings.ts";

/** A lab that is only data. A test's `run` plays the app: it calls `pass`, and changes the books. */
export class FakeSweepLab {
  readonly clock = createVirtualClock(0, { settle: "microtasks" });
  readonly lines: string[] = [];
  /** How many payments the node has made. */
  paymentCount = 0;
  openItems: OpenItems = { missed: [], held: [], inFlight: [] };
  #armed: ArmedFault | undefined;
  readonly points = {
    status: { passed: [] as string[], armed: null, failedAt: null },
    subscriptions: [] as string[],
    injection: undefined as Injection<ArmedFault> | undefined,
    recovery: Promise.resolve(),
    onChainSendCount: 0,
    disarm: () => {
      this.#armed = undefined;
    },
    reset: async (fault?: ArmedFault) => {
      Object.assign(this.points, { status: { passed: [] }, injection: undefined });
      this.#armed = fault;
    },
  };
  readonly books = {
    worthMsat: 0,
    activeChannelCount: 1,
    refresh: async () => true,
    describeUnknowns: (): string | undefined => undefined,
    ignoreOpenItems: () => {
      this.openItems = { missed: [], held: [], inFlight: [] };
    },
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
    const fault = this.#armed;
    this.points.status.passed.push(point);
    if (fault?.point !== point) return undefined;
    this.#armed = undefined;
    const { kind, app, durationMs } = fault;
    this.points.injection = new Injection(fault, { name: "lnd-1" } as never, true);
    this.points.recovery =
      kind.hitsApp && app ? app.kill().then(app.start) : this.clock.sleep(durationMs);
    const { injection } = this.points;
    this.points.recovery.catch(() => {}).then(() => injection.resumeService());
    return kind.name;
  }

  /** Runs a sweep on the virtual clock. By default, the app only creates an invoice. */
  async sweep(options: Partial<SweepOptions>) {
    const settings = readSweepOptions(
      {
        run: () => this.pass("before:AddInvoice"),
        check: () => {},
        log: (line) => this.lines.push(line),
        ...options,
      },
      { releases: [latestRelease], hasChannels: true, program: "simulated lnd", isCluster: true },
    );
    const { points, books, clock: realClock } = this;
    const [waits, { signal }] = [{ poll: async () => undefined }, new AbortController()];
    const deps = { points, books, waits, realClock, signal };
    let hasEnded = false;
    const report = sweep(settings, deps).finally(() => {
      hasEnded = true;
    });
    report.catch(() => {});
    await this.clock.runUntil(() => hasEnded, "1h");
    return report;
  }
}
