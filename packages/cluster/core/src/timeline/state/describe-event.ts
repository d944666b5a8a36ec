import { formatSeconds } from "@leaderlab/clock";
import type { FaultSpec } from "@leaderlab/cluster-faults";
import type { TimelineEvent } from "../timeline-event.ts";
import type { WindowName } from "../window-table.ts";
import { describeAdminAction } from "./describe-admin-action.ts";
import { describeCallEvent } from "./describe-call-event.ts";
import { describeClientEvent } from "./describe-client-event.ts";
import type { EventTone, EventWords } from "./event-description.ts";
import { describeLedgerEvent } from "./ledger-events.ts";

/** Describes an event in a few words. `formatSpan` formats the length of a window or a failover. */
export function eventWords(
  event: TimelineEvent,
  describeFault: (spec: FaultSpec) => string,
  formatSpan = formatDuration,
): EventWords {
  if ("client" in event) return describeClientEvent(event);
  switch (event.kind) {
    case "faultInjected":
      return line(`${event.fault}: ${describeFault(event.spec)}`, "bad");
    case "faultUndone":
      return line(`${event.fault} is undone`);
    case "labAction":
      return line(event.description, event.category === "fault" ? "bad" : "plain");
    case "timeChanged":
    case "timeAdvanced":
    case "stoodStill":
      return describeTime(event);
    case "proxyStarted":
      return line(`proxy at ${event.endpoint}`);
    case "proxyTurned":
      return event.to === null
        ? line(`the proxy refuses clients: ${event.why}`, "bad")
        : line(`the proxy routes to ${event.to}: ${event.why}`, "lead");
    case "invoiceAdded":
      return line(
        `${event.isDryRun ? "a dry run of an invoice got" : "an invoice was added"} through ${event.target}`,
      );
    case "invoicesPaused":
      return line("the invoice client is paused", "dim");
    case "invoiceFailed":
      return line(`an invoice failed: ${event.reason}`, "bad");
    case "paymentSent":
    case "paymentRouted":
    case "paymentEnded":
    case "channelOpened":
    case "channelChanged":
    case "channelClosed":
    case "blocksMined":
      return line(...describeLedgerEvent(event));
    case "windowOpened":
      return line(describeWindow(event), "bad");
    case "windowClosed":
      return line(`over after ${formatSpan(event.durationMs)}: ${describeWindow(event)}`);
    case "violation":
      return line(`${event.invariant} does not hold: ${event.message}`, "bad");
    case "failover":
      return line(
        `failover ${event.from} → ${event.to} in ${formatSpan(event.durationMs)}`,
        "lead",
      );
    default:
      // A recording from a later release may contain unknown kinds.
      return (
        describeServer(event) ??
        describeNode(event as NodeEvent) ??
        line((event as TimelineEvent).kind)
      );
  }
}

/** Describes an event of etcd, one of its members, Postgres or bitcoind. */
function describeServer(event: TimelineEvent): EventWords | undefined {
  switch (event.kind) {
    case "etcdStarted":
      return line(`etcd at ${event.endpoint}`);
    case "etcdStopped":
      return line(`etcd at ${event.endpoint} is down`, "bad");
    case "etcdPaused":
      return line("etcd is frozen", "bad");
    case "etcdResumed":
      return line("etcd continues");
    case "adminAction":
      return describeAdminAction(event);
    case "wiped":
      return line(`the data of ${event.process} is erased`, "bad");
    case "memberStarted":
      return line(`${event.member} runs at ${event.endpoint}`);
    case "memberStopped":
      return line(`${event.member} is down`, "bad");
    case "memberPaused":
      return line(`${event.member} is frozen`, "bad");
    case "memberResumed":
      return line(`${event.member} continues`);
    case "memberFollows":
      return describeLeader(event);
    case "postgresStarted":
      return line(`Postgres at ${event.dsn}`);
    case "postgresStopped":
      return line("Postgres is down", "bad");
    case "postgresPaused":
      return line("Postgres is frozen", "bad");
    case "postgresResumed":
      return line("Postgres continues");
    case "bitcoindStopped":
      return line("bitcoind is down", "bad");
    case "bitcoindStarted":
      return line("bitcoind is back up");
    default:
      return undefined;
  }
}

/**
 * Describes a member's view of etcd's leader. Followers' events are dimmed, because they repeat
 * what the leader's event already reported.
 */
function describeLeader({
  member,
  leader,
  term,
}: Extract<TimelineEvent, { kind: "memberFollows" }>): EventWords {
  if (leader === null) return line(`${member} has no etcd leader`, "bad");
  if (leader === member) return line(`${member} leads etcd (term ${term})`, "lead");
  return line(`${member} follows ${leader} (term ${term})`, "dim");
}

type NodeEvent = Extract<TimelineEvent, { readonly node: string }>;

/** Describes an event of a node's process or election key. */
function describeNode(event: NodeEvent): EventWords | undefined {
  switch (event.kind) {
    case "readinessChanged":
      return event.isReady ? line("readiness probe passes") : line("readiness probe fails", "bad");
    case "nodeStarted":
      return line("started");
    case "campaigning":
      return line(`is campaigning (lease ${event.lease})`);
    case "queued":
      return line("election key created", "dim");
    case "elected":
      return line("elected leader", "lead");
    case "state":
      return line(event.state, event.state === "SERVER_ACTIVE" ? "good" : "plain");
    case "knobsTurned":
      return line(`new settings ${JSON.stringify(event.changes)}`);
    case "walletCreated":
      return line("wallet created");
    case "killed":
      if (event.handover) return line("killed without resigning", "bad");
      return event.killedBy === undefined
        ? line("killed without resigning, so its lease has to expire", "bad")
        : line(`killed by its watchdog: ${event.reason}`, "bad");
    case "paused":
      return line("paused (SIGSTOP)", "bad");
    case "resumed":
      return line("resumed (SIGCONT)");
    case "stopping":
      return line("stopping");
    case "resigned":
      return line("resigned from the election");
    case "leadershipLost":
      return line("could not confirm leadership; stopping", "bad");
    case "fenced":
      return line("refused by the database, which another node has opened; stopping", "good");
    case "notSimulated":
      return line(`not simulated: ${event.message}`, "bad");
    case "leaseExpired":
      if (event.removedBy === "watchdog") return line("lease revoked by its watchdog");
      if (event.removedBy === "revokeLease") return line("lease revoked", "bad");
      return line(event.removedBy === undefined ? "lease expired" : "lost its election key", "bad");
    case "callSent":
    case "callMessage":
    case "callEnded":
      return describeCallEvent(event);
    case "deposedWrite":
      return line("wrote to the database after losing its election key (no fencing)", "bad");
    case "exited":
      return line(`exited with code ${event.code}${event.message ? `: ${event.message}` : ""}`);
    default:
      return undefined;
  }
}

function describeTime(
  event: Extract<TimelineEvent, { kind: "timeChanged" | "timeAdvanced" | "stoodStill" }>,
): EventWords {
  if (event.kind === "timeChanged") {
    const { speed } = event;
    return line(speed === 0 ? "time is stopped" : `time runs at ${speed} × real time`);
  }
  if (event.kind === "timeAdvanced") {
    const { ms } = event;
    return line(`time was advanced by ${ms < 1000 ? `${Math.round(ms)} ms` : formatDuration(ms)}`);
  }
  const duration = formatDuration(event.durationMs);
  return line(`the lab was suspended, and its clock paused, for ${duration}`, "bad");
}

function describeWindow({
  kind,
  window,
  nodes,
}: {
  readonly kind: "windowOpened" | "windowClosed";
  readonly window: WindowName;
  readonly nodes: readonly string[];
}): string {
  const names = nodes.join(" and ");
  if (window === "noLeader") return "no node serves";
  if (window !== "overlap") return `${names} acts as leader although its election key is gone`;
  return kind === "windowOpened"
    ? `${names} serve at once`
    : `a split brain that involved ${nodes.join(", ")}`;
}

function line(words: string, tone: EventTone = "plain"): EventWords {
  return { words, tone };
}

function formatDuration(ms: number): string {
  return formatSeconds(ms, 2);
}
