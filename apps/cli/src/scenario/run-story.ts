import { formatSeconds } from "@leaderlab/clock";
import {
  eventWords,
  initialState,
  isServing,
  nextState,
  type TimelineEvent,
} from "@leaderlab/cluster-core";
import type { EventWords } from "@leaderlab/cluster-core/state";
import { describeFault, type FaultSpec } from "@leaderlab/cluster-faults";

/** The events that only say how something came about, or that repeat every second. */
const details: ReadonlySet<TimelineEvent["kind"]> = new Set([
  "campaigning",
  "queued",
  "elected",
  "state",
  "walletCreated",
  "resigned",
  "leadershipLost",
  // The outcome reports it.
  "notSimulated",
  "failover",
  "windowOpened",
  "windowClosed",
  "readinessChanged",
  "proxyStarted",
  "invoicesPaused",
  "callSent",
  "etcdAsked",
  "paymentSent",
  "paymentRouted",
  "channelOpened",
  "channelChanged",
  "blocksMined",
] as const);

/** These faults have an event of their own when they begin and when they end. */
const hasOwnEvents = ({ kind }: FaultSpec) => kind === "etcdDown" || kind === "pause";

type EventOf<Kind> = Extract<TimelineEvent, { readonly kind: Kind }>;

const nameList = new Intl.ListFormat("en-GB");

/** Picks the events that tell a run's story: the faults, who served when, and what clients saw. */
export class RunStory {
  /** The most nodes that have served at once. */
  mostServing = 0;
  #state = initialState();
  #serving: readonly string[] = [];
  #outageSinceMs: number | undefined;
  #failedInvoices = 0;
  readonly #started = new Set<string>();
  /** How often each node has exited since it last served. */
  readonly #exits = new Map<string, number>();

  /** Returns the lines that an event adds to the story. */
  tell(event: TimelineEvent): readonly EventWords[] {
    const own = this.#describeEvent(event);
    this.#state = nextState(this.#state, event);
    return [own, this.#describeServing(event)].filter((line) => line !== undefined);
  }

  /** Lists the nodes' final states if the run ended without a leader. */
  describeEnding(): readonly string[] {
    if (this.#serving.length > 0 || this.#state.nodes.length === 0) return [];
    const states = this.#state.nodes.map(
      ({ name, state, isPaused }) => `${name} is ${isPaused ? "paused" : (state ?? "down")}`,
    );
    return [`At the end, no node serves: ${states.join(", ")}.`];
  }

  #describeEvent(event: TimelineEvent): EventWords | undefined {
    switch (event.kind) {
      case "faultInjected":
        return hasOwnEvents(event.spec)
          ? undefined
          : { words: describeFault(event.spec), tone: "bad" };
      case "faultUndone": {
        const { spec } = this.#state.faults.find(({ id }) => id === event.fault) ?? {};
        if (spec === undefined || hasOwnEvents(spec)) return undefined;
        return { words: `undone: ${describeFault(spec)}`, tone: "plain" };
      }
      case "etcdStopped":
        return { words: "etcd is down", tone: "bad" };
      case "etcdStarted":
        return this.#describeRestart("etcd");
      case "memberStarted":
        return this.#describeRestart(event.member);
      case "postgresStarted":
        return this.#describeRestart("Postgres");
      case "nodeStarted":
        if ((this.#exits.get(event.node) ?? 0) > 1) return undefined;
        return this.#describeRestart(event.node, "restarts");
      case "memberFollows":
        return this.#describeEtcdLeader(event);
      case "invoiceAdded":
      case "invoiceFailed":
        return this.#describeInvoice(event);
      case "exited": {
        const exits = (this.#exits.get(event.node) ?? 0) + 1;
        this.#exits.set(event.node, exits);
        const words = `${event.node} has exited again; its further restarts are not listed`;
        if (exits === 2) return { words, tone: "bad" };
        // The line that says who serves mentions a leader's graceful exit.
        if (exits > 2 || (event.message === undefined && this.#serving.includes(event.node)))
          return undefined;
      }
    }
    if (details.has(event.kind)) return undefined;
    const { words, tone } = eventWords(event, describeFault);
    return { words: "node" in event ? `${event.node}: ${words}` : words, tone };
  }

  #describeRestart(name: string, verb = "is back"): EventWords | undefined {
    if (this.#started.has(name)) return { words: `${name} ${verb}`, tone: "plain" };
    this.#started.add(name);
    return undefined;
  }

  #describeEtcdLeader(event: EventOf<"memberFollows">): EventWords | undefined {
    const { member, leader } = event;
    if (leader === member) return eventWords(event, describeFault);
    const hasLed = this.#state.members.some(
      (each) => each.name === member && each.leader === member,
    );
    return hasLed ? { words: `${member} no longer leads etcd`, tone: "bad" } : undefined;
  }

  /** Reports the first of a series of failed invoices, and the success that ends the series. */
  #describeInvoice(event: EventOf<"invoiceAdded" | "invoiceFailed">): EventWords | undefined {
    if (this.mostServing === 0) return undefined;
    const failed = this.#failedInvoices;
    if (event.kind === "invoiceFailed") {
      this.#failedInvoices++;
      return failed === 0 ? { words: `invoices fail: ${event.reason}`, tone: "bad" } : undefined;
    }
    this.#failedInvoices = 0;
    if (failed === 0) return undefined;
    return { words: `invoices succeed again, after ${failed} failed`, tone: "good" };
  }

  #describeExit(node: string): string {
    const { hasFailedCheck } = this.#state.nodes.find(({ name }) => name === node) ?? {};
    return `${node} ${hasFailedCheck ? "failed its leader check, and " : ""}has exited`;
  }

  #describeServing(event: TimelineEvent): EventWords | undefined {
    const serving = this.#state.nodes.filter(isServing).map(({ name }) => name);
    if (serving.join() === this.#serving.join()) return undefined;
    const outageMs = event.atMs - (this.#outageSinceMs ?? event.atMs);
    this.#serving = serving;
    this.#outageSinceMs = serving.length === 0 ? event.atMs : undefined;
    this.mostServing = Math.max(this.mostServing, serving.length);
    for (const name of serving) this.#exits.delete(name);
    const cause = event.kind === "exited" ? ` (${this.#describeExit(event.node)})` : "";
    if (serving.length === 0) return { words: `no node serves${cause}`, tone: "bad" };
    if (serving.length > 1)
      return { words: `${nameList.format(serving)} serve at once${cause}`, tone: "bad" };
    const outage = outageMs > 0 ? `, after ${formatSeconds(outageMs, 1)} without a leader` : "";
    return { words: `${serving[0]} serves${outage}${cause}`, tone: "good" };
  }
}
