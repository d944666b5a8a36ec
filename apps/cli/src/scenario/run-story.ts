import { formatSeconds } from "@leaderlab/clock";
import {
  describeFault,
  eventWords,
  type FaultSpec,
  initialState,
  nextState,
  type TimelineEvent,
} from "@leaderlab/lnd-cluster";
import type { EventWords } from "@leaderlab/lnd-cluster/state";

/** The events that only say how something came about, or that repeat every second. */
const details: ReadonlySet<TimelineEvent["kind"]> = new Set([
  "nodeStarted",
  "campaigning",
  "queued",
  "elected",
  "state",
  "walletCreated",
  "resigned",
  "leadershipLost",
  "failover",
  "windowOpened",
  "windowClosed",
  "readinessChanged",
  "proxyStarted",
  "invoiceAdded",
  "invoiceFailed",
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

const nameList = new Intl.ListFormat("en-GB");

/** Picks the events that tell a run's story: the faults, who served when, and what clients saw. */
export class RunStory {
  /** The most nodes that have served at once. */
  mostServing = 0;
  #state = initialState();
  #serving: readonly string[] = [];
  #outageSinceMs: number | undefined;
  readonly #startedServers = new Set<string>();

  /** Returns the lines that an event adds to the story. */
  tell(event: TimelineEvent): readonly EventWords[] {
    const own = this.#describeEvent(event);
    this.#state = nextState(this.#state, event);
    return [own, this.#describeServing(event)].filter((line) => line !== undefined);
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
        return {
          words: `${"link" in spec ? spec.link : spec.kind} is back to normal`,
          tone: "plain",
        };
      }
      case "etcdStopped":
        return { words: "etcd is down", tone: "bad" };
      case "etcdStarted":
        return this.#describeRestart("etcd");
      case "memberStarted":
        return this.#describeRestart(event.member);
      case "postgresStarted":
        return this.#describeRestart("Postgres");
      case "memberFollows":
        return event.leader === event.member ? eventWords(event, describeFault) : undefined;
      case "exited":
        if (event.code === 0) return undefined;
    }
    if (details.has(event.kind)) return undefined;
    const { words, tone } = eventWords(event, describeFault);
    return { words: "node" in event ? `${event.node}: ${words}` : words, tone };
  }

  #describeRestart(name: string): EventWords | undefined {
    if (this.#startedServers.has(name)) return { words: `${name} is back`, tone: "plain" };
    this.#startedServers.add(name);
    return undefined;
  }

  #describeServing(event: TimelineEvent): EventWords | undefined {
    const serving = this.#state.nodes
      .filter(({ state, isPaused }) => state === "SERVER_ACTIVE" && !isPaused)
      .map(({ name }) => name);
    if (serving.join() === this.#serving.join()) return undefined;
    const outageMs = event.atMs - (this.#outageSinceMs ?? event.atMs);
    this.#serving = serving;
    this.#outageSinceMs = serving.length === 0 ? event.atMs : undefined;
    this.mostServing = Math.max(this.mostServing, serving.length);
    const cause = event.kind === "exited" ? ` (${event.node} has exited)` : "";
    if (serving.length === 0) return { words: `no node serves${cause}`, tone: "bad" };
    if (serving.length > 1)
      return { words: `${nameList.format(serving)} serve at once${cause}`, tone: "bad" };
    const outage = outageMs > 0 ? `, after ${formatSeconds(outageMs, 1)} without a leader` : "";
    return { words: `${serving[0]} serves${outage}${cause}`, tone: "good" };
  }
}
