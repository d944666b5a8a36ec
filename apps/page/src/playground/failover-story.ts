import { countFirst, type Outage, type TimelineEvent } from "@leaderlab/cluster-core/state";
import { formatDuration } from "../view/format-time.ts";
import type { Lanes } from "../view/lanes.ts";
import type { StoryLine } from "../view/story.ts";

/** One link in the chain from a fault to a new leader. */
export interface FailoverStep {
  readonly number: 1 | 2 | 3;
  readonly atMs: number;
  /** The node, and whether the step happened to its process or to its key in etcd. */
  readonly node: string;
  readonly part: "process" | "key";
  readonly title: string;
  readonly detail: string;
}

/** A fault of the leader and what has followed from it so far. */
export interface FailoverStory {
  readonly fault: keyof typeof faultCaptions;
  readonly steps: readonly [fault: FailoverStep, ...effects: FailoverStep[]];
  /** How the old leader's key went, or is expected to go. */
  readonly keyLoss: keyof typeof keyLossTitles;
  /** The downtime, if any invoice failed. `failedMs` identifies its outage. */
  readonly failure:
    | {
        readonly failedMs: number;
        readonly toMs: number;
        readonly isOver: boolean;
        readonly duration: string;
        readonly text: string;
      }
    | undefined;
}

/** A run up to its present. */
export interface RunHistory {
  readonly events: readonly TimelineEvent[];
  readonly actions: readonly StoryLine[];
  readonly lanes: Lanes;
  readonly outages: readonly Outage[];
}

/** A request that was sent this shortly before a fault may still have failed because of it. */
const maxInFlightMs = 500;

const faultNouns = { kill: "kill", stop: "stop", pause: "freeze", cut: "partition" };

const keyLossTitles = { expired: "Lease expired", resigned: "Resigned", revoked: "Lease revoked" };

const faultCaptions = {
  kill: { title: "Killed", detail: "partway through its lease" },
  stop: { title: "Stopped", detail: "by SIGTERM" },
  pause: { title: "Frozen", detail: "so it can't renew" },
  cut: { title: "Partitioned", detail: "so it can't renew" },
};

/**
 * Returns the story of the last action before `atMs`, if that hit the only leader. The story ends when
 * that node or its successor starts, or the successor gives up, because the steps then no longer
 * explain the diagram.
 */
export function findFailover(run: RunHistory, atMs: number): FailoverStory | undefined {
  const cause = run.actions.findLast(({ event }) => event.atMs <= atMs)?.event;
  const [fault, node] = (cause && readFault(cause)) ?? [];
  if (!cause || !fault || !node) return undefined;
  const listLanes = (appearance: string) =>
    run.lanes.all.filter(
      ({ spans }) => spans.findLast(({ fromMs }) => fromMs < cause.atMs)?.appearance === appearance,
    );
  if (!listLanes("leads").some(({ name }) => name === node) || listLanes("keyless").length > 0)
    return undefined;
  const later = run.events.slice(
    countFirst(run.events, ({ seq }) => seq <= cause.seq),
    countFirst(run.events, (event) => event.atMs <= atMs),
  );
  const find = (name: string | undefined, ...kinds: TimelineEvent["kind"][]) =>
    later.find((event) => kinds.includes(event.kind) && "node" in event && event.node === name);
  const release = find(node, "leaseExpired", "resigned");
  // If an operator removed the key, the fault did not cause this failover.
  if (release?.kind === "leaseExpired" && release.removedBy && release.removedBy !== "watchdog")
    return undefined;
  const takeover = later
    .filter((event) => event.kind === "state")
    .find(({ state, seq }) => state === "SERVER_ACTIVE" && seq > (release?.seq ?? 0));
  if (find(node, "nodeStarted") || find(takeover?.node, "nodeStarted", "leaseExpired", "exited"))
    return undefined;
  const timed = (event: TimelineEvent) => ({
    atMs: event.atMs,
    detail: `${formatDuration(event.atMs - cause.atMs)} after the ${faultNouns[fault]}`,
  });
  const keyLoss = readKeyLoss(release);
  const effects: FailoverStep[] = [];
  if (release)
    effects.push({
      number: 2,
      node,
      part: "key",
      title: keyLossTitles[keyLoss],
      ...timed(release),
    });
  if (release && takeover)
    effects.push({
      number: 3,
      node: takeover.node,
      part: "process",
      title: "New leader",
      ...timed(takeover),
    });
  return {
    fault,
    keyLoss,
    steps: [
      { number: 1, atMs: cause.atMs, node, part: "process", ...faultCaptions[fault] },
      ...effects,
    ],
    failure: findFailure(run.outages, later, cause.atMs, atMs),
  };
}

/** Returns the captions for the bar of failed invoices, longest first. */
export function listFailureCaptions({ failure }: FailoverStory): readonly string[] {
  if (failure === undefined) return [];
  const { text, duration, isOver } = failure;
  return [
    text + (isOver ? ", from one successful invoice to the next" : " so far"),
    text,
    duration,
  ];
}

function readKeyLoss(release: TimelineEvent | undefined): FailoverStory["keyLoss"] {
  if (release?.kind === "resigned") return "resigned";
  return release?.kind === "leaseExpired" && release.removedBy === "watchdog"
    ? "revoked"
    : "expired";
}

function readFault(event: TimelineEvent): readonly [FailoverStory["fault"], string] | undefined {
  if (event.kind === "killed") return ["kill", event.node];
  if (event.kind === "stopping") return ["stop", event.node];
  if (event.kind === "paused") return ["pause", event.node];
  if (event.kind !== "faultInjected" || event.spec.kind !== "blackhole") return undefined;
  return ["cut", event.spec.link.replace(/:etcd$/, "")];
}

function findFailure(
  outages: readonly Outage[],
  later: readonly TimelineEvent[],
  causeMs: number,
  atMs: number,
): FailoverStory["failure"] {
  const outage = outages.find(({ failedMs, toMs = atMs }) => toMs > causeMs && failedMs <= atMs);
  if (outage === undefined) return undefined;
  // Invoices are only sent while a page watches. If none did for a part of it, its length is unknown.
  const missedStart = outage.fromMs === outage.failedMs && outage.fromMs > causeMs;
  const missedEnd = later.some(
    (event) => event.kind === "invoicesPaused" && event.atMs === outage.toMs,
  );
  const hasEarlierCause = outage.failedMs < causeMs - maxInFlightMs;
  if (missedStart || missedEnd || hasEarlierCause) return undefined;
  const toMs = Math.min(atMs, outage.toMs ?? atMs);
  const isOver = toMs === outage.toMs;
  const duration = formatDuration(toMs - outage.fromMs);
  const text = `downtime: ${duration}`;
  return { failedMs: outage.failedMs, toMs, isOver, duration, text };
}
