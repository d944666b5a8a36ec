import type { FaultSpec } from "../../faults/fault-table.ts";
import type { TimelineEvent } from "../timeline-event.ts";
import type { WindowName } from "../window-table.ts";
import { clientWords } from "./client-words.ts";
import type { EventTone, EventWords } from "./event-description.ts";
import { moneyWords } from "./money-event.ts";

/** Any event in a few words. `describeFault` is asked for a fault's effect. */
export function eventWords(
  event: TimelineEvent,
  describeFault: (spec: FaultSpec) => string,
): EventWords {
  if ("client" in event) return clientWords(event);
  switch (event.kind) {
    case "etcdStarted":
      return say(`etcd at ${event.endpoint}`);
    case "etcdStopped":
      return say(`etcd at ${event.endpoint} is down`, "bad");
    case "memberStarted":
      return say(`${event.member} runs at ${event.endpoint}`);
    case "memberStopped":
      return say(`${event.member} is down`, "bad");
    case "memberPaused":
      return say(`${event.member} is frozen`, "bad");
    case "memberResumed":
      return say(`${event.member} continues`);
    case "memberFollows":
      return describeLeader(event);
    case "postgresStarted":
      return say(`Postgres at ${event.dsn}`);
    case "faultInjected":
      return say(`${event.fault}: ${describeFault(event.spec)}`, "bad");
    case "faultUndone":
      return say(`${event.fault} is undone`);
    case "timeChanged":
    case "timeAdvanced":
    case "stoodStill":
      return describeTime(event);
    case "proxyStarted":
      return say(`proxy at ${event.endpoint}`);
    case "proxyTurned":
      return event.to === null
        ? say(`the proxy refuses clients: ${event.why}`, "bad")
        : say(`the proxy leads to ${event.to}: ${event.why}`, "lead");
    case "invoiceAdded":
      return say(
        `${event.isDryRun ? "a dry run of an invoice got" : "an invoice was added"} through ${event.target}`,
      );
    case "invoicesPaused":
      return say("invoices are not tried for now", "dim");
    case "invoiceFailed":
      return say(`an invoice failed: ${event.reason}`, "bad");
    case "paymentSent":
    case "paymentRouted":
    case "paymentEnded":
    case "channelOpened":
    case "channelChanged":
    case "channelClosed":
    case "blocksMined":
      return say(...moneyWords(event));
    case "windowOpened":
      return say(windowWords(event), "bad");
    case "windowClosed":
      return say(`over after ${seconds(event.durationMs)}: ${windowWords(event)}`);
    case "violation":
      return say(`${event.invariant} does not hold: ${event.message}`, "bad");
    case "failover":
      return say(`failover ${event.from} → ${event.to} in ${seconds(event.durationMs)}`, "lead");
    default:
      // A recording of a later version may have kinds that are not known here.
      return describeNode(event) ?? say((event as TimelineEvent).kind);
  }
}

/** Who leads etcd, as a member sees it. What its followers say about the same election is a detail. */
function describeLeader({
  member,
  leader,
  term,
}: Extract<TimelineEvent, { kind: "memberFollows" }>): EventWords {
  if (leader === null) return say(`${member} knows no leader of etcd`, "bad");
  if (leader === member) return say(`${member} leads etcd (term ${term})`, "lead");
  return say(`${member} follows ${leader} (term ${term})`, "dim");
}

type NodeEvent = Extract<TimelineEvent, { readonly node: string }>;

/** What happens to a node's process, and to its key. */
function describeNode(event: NodeEvent): EventWords | undefined {
  switch (event.kind) {
    case "readinessChanged":
      return event.isReady ? say("readiness probe passes") : say("readiness probe fails", "bad");
    case "nodeStarted":
      return say("started");
    case "campaigning":
      return say(`waits for its turn (lease ${event.lease})`);
    case "queued":
      return say("its key is in etcd", "dim");
    case "elected":
      return say("elected leader", "lead");
    case "state":
      return say(event.state, event.state === "SERVER_ACTIVE" ? "good" : "plain");
    case "knobsTurned":
      return say(`new settings ${JSON.stringify(event.changes)}`);
    case "walletCreated":
      return say("wallet created");
    case "killed":
      return say("killed: it could not resign, so its lease must run out", "bad");
    case "paused":
      return say("frozen (SIGSTOP)", "bad");
    case "resumed":
      return say("continues (SIGCONT)");
    case "stopping":
      return say("stopping");
    case "resigned":
      return say("resigned, so the next one takes over at once");
    case "leadershipLost":
      return say("could not confirm leadership; stopping", "bad");
    case "leaseExpired":
      return say("lease expired", "bad");
    case "deposedWrite":
      return say("wrote to the database without its election key: nothing stops it", "bad");
    case "exited":
      return say(`exited with code ${event.code}${event.message ? `: ${event.message}` : ""}`);
    default:
      return undefined;
  }
}

function describeTime(
  event: Extract<TimelineEvent, { kind: "timeChanged" | "timeAdvanced" | "stoodStill" }>,
): EventWords {
  if (event.kind === "timeChanged") {
    const { speed } = event;
    return say(speed === 0 ? "time is stopped" : `time runs at ${speed} × real time`);
  }
  if (event.kind === "timeAdvanced") {
    const { ms } = event;
    return say(`time was advanced by ${ms < 1000 ? `${Math.round(ms)} ms` : seconds(ms)}`);
  }
  const lasted = seconds(event.durationMs);
  return say(`this machine and the lab's time stood still for ${lasted}`, "bad");
}

function windowWords({
  window,
  nodes,
}: {
  readonly window: WindowName;
  readonly nodes: readonly string[];
}): string {
  const names = nodes.join(" and ");
  if (window === "noLeader") return "no node serves";
  return window === "overlap" ? `${names} serve at once` : `${names} leads without a key in etcd`;
}

function say(words: string, tone: EventTone = "plain"): EventWords {
  return { words, tone };
}

function seconds(ms: number): string {
  return `${(ms / 1000).toFixed(2)} s`;
}
