import type { FaultSpec } from "@leaderlab/cluster-faults";
import type { StatusCode } from "@leaderlab/election-core";
import type { OverrideSettings, WalletState } from "@leaderlab/lnd-node";
import type { CallEvent } from "./call-events.ts";
import type { InvariantName } from "./invariant-table.ts";
import type { LedgerTimelineEvent } from "./state/ledger-events.ts";
import type { ClosedWindow, WindowName } from "./window-table.ts";

/**
 * An event without its sequence number and time. `node` is a node's name, and `lease` is a lease ID
 * in hexadecimal.
 */
export type EventBody =
  | { readonly kind: "etcdStarted"; readonly endpoint: string }
  /** etcd stopped. Its data is kept. */
  | { readonly kind: "etcdStopped"; readonly endpoint: string }
  /** A single-member etcd was paused, as by SIGSTOP. */
  | { readonly kind: "etcdPaused" }
  | { readonly kind: "etcdResumed" }
  /** An operator changed etcd. `owner` is the node whose key or lease was removed. */
  | {
      readonly kind: "adminAction";
      readonly action: AdminActionName;
      readonly owner?: string;
      readonly user?: string;
    }
  /** The data of a node, etcd, an etcd member or Postgres was erased. */
  | { readonly kind: "wiped"; readonly process: string }
  | MemberChange
  | ClientEvent
  /** A fault became active. It stays active until it is undone. */
  | { readonly kind: "faultInjected"; readonly fault: string; readonly spec: FaultSpec }
  | { readonly kind: "faultUndone"; readonly fault: string }
  /** The cluster's clock changed speed. A speed of 0 means paused. */
  | { readonly kind: "timeChanged"; readonly speed: number }
  /** The paused clock was advanced. */
  | { readonly kind: "timeAdvanced"; readonly ms: number }
  /**
   * The lab's process did not run for this many real milliseconds, because it was suspended or the
   * machine was asleep or overloaded. The cluster's clock was paused meanwhile, so no lease
   * expired.
   */
  | { readonly kind: "stoodStill"; readonly durationMs: number }
  /** A proxy in front of the nodes accepts clients at this address. */
  | { readonly kind: "proxyStarted"; readonly endpoint: string }
  /**
   * The proxy switched to another node, or to none (null), and disconnected the previous node's
   * clients.
   */
  | {
      readonly kind: "proxyTurned";
      readonly from: string | null;
      readonly to: string | null;
      readonly why: string;
    }
  | { readonly kind: "postgresStarted"; readonly dsn: string }
  | { readonly kind: "postgresStopped" }
  | { readonly kind: "postgresPaused" }
  | { readonly kind: "postgresResumed" }
  /** A lab's bitcoind stopped, so its nodes have no chain backend. */
  | { readonly kind: "bitcoindStopped" }
  /** A lab's bitcoind was started after a stop. */
  | { readonly kind: "bitcoindStarted" }
  | CallEvent
  /** A test or a command did something to a lab that causes no other event, such as a deposit on chain. */
  | {
      readonly kind: "labAction";
      readonly category: "money" | "fault";
      readonly description: string;
    }
  /** `member` is the etcd member that the node connects to, if there are several. */
  | { readonly kind: "nodeStarted"; readonly node: string; readonly member?: string }
  | { readonly kind: "campaigning"; readonly node: string; readonly lease: string }
  /**
   * The node's election key appeared in etcd. Recordings of simulation revisions 1 and 2 lack this
   * event.
   */
  | { readonly kind: "queued"; readonly node: string; readonly lease: string }
  | { readonly kind: "elected"; readonly node: string; readonly lease: string }
  | { readonly kind: "state"; readonly node: string; readonly state: WalletState }
  /** A node's simulation-only settings (`--sim.*`) changed. */
  | {
      readonly kind: "knobsTurned";
      readonly node: string;
      readonly changes: Partial<OverrideSettings>;
    }
  | { readonly kind: "walletCreated"; readonly node: string }
  /**
   * The process was killed without resigning. If its watchdog did that, `killedBy` is set and
   * `reason` says why.
   */
  | {
      readonly kind: "killed";
      readonly node: string;
      readonly killedBy?: "watchdog";
      readonly reason?: string;
      /** Set if something else killed it, and its watchdog will try to revoke the lease. */
      readonly handover?: true;
    }
  /** The process was paused, as by SIGSTOP. */
  | { readonly kind: "paused"; readonly node: string }
  /** The process was resumed, as by SIGCONT. */
  | { readonly kind: "resumed"; readonly node: string }
  /** A graceful stop was requested. */
  | { readonly kind: "stopping"; readonly node: string }
  | { readonly kind: "resigned"; readonly node: string }
  | { readonly kind: "leadershipLost"; readonly node: string }
  /** The fence refused a node, because another one has opened the database since. The node stops. */
  | { readonly kind: "fenced"; readonly node: string }
  /** A node opened a database on which the real lnd would behave differently, as `message` says. */
  | { readonly kind: "notSimulated"; readonly node: string; readonly message: string }
  /**
   * A node wrote to the database after losing its election key. No fence stopped it, or its
   * successor had not opened the database yet. Recorded once per lost key.
   */
  | { readonly kind: "deposedWrite"; readonly node: string; readonly lease: string }
  /** A node lost its election key: its lease expired, unless `removedBy` names another cause. */
  | {
      readonly kind: "leaseExpired";
      readonly node: string;
      readonly lease: string;
      readonly removedBy?: KeyRemoval;
    }
  | {
      readonly kind: "exited";
      readonly node: string;
      readonly code: number;
      readonly message?: string;
    }
  /** A node's readiness changed. See `startReadinessProbes`. */
  | { readonly kind: "readinessChanged"; readonly node: string; readonly isReady: boolean }
  /**
   * A node accepted a client's invoice, directly or through the proxy. See `startInvoiceWorkload`.
   */
  | ({ readonly kind: "invoiceAdded"; readonly target: string } & InvoiceAttempt)
  /** An invoice was rejected or timed out. `target` is null if there was no node to call. */
  | ({
      readonly kind: "invoiceFailed";
      readonly target: string | null;
      readonly reason: string;
    } & InvoiceAttempt)
  /** The invoice client paused, so availability is not being measured. */
  | { readonly kind: "invoicesPaused" }
  | LedgerTimelineEvent
  /**
   * A failover completed. It lasts from the loss of one leader until the next reaches
   * SERVER_ACTIVE.
   */
  | {
      readonly kind: "failover";
      readonly from: string;
      readonly to: string;
      readonly durationMs: number;
    }
  /**
   * A window began: a period with two leaders, no leader, or a leader without an election key. See
   * `WindowName`.
   */
  | {
      readonly kind: "windowOpened";
      readonly window: WindowName;
      readonly nodes: readonly string[];
    }
  | ({ readonly kind: "windowClosed" } & ClosedWindow)
  /** An invariant was violated. See `InvariantName`. */
  | {
      readonly kind: "violation";
      readonly invariant: InvariantName;
      readonly message: string;
    };

/** The actions of a scenario's `admin` step. */
export type AdminActionName =
  | "revokeLease"
  | "deleteKey"
  | "compact"
  | "raiseAlarm"
  | "disarmAlarm"
  | "addUser"
  | "changePassword"
  | "enableAuth"
  | "disableAuth";

/** What removed an election key: a step, or the node's watchdog in a handover. */
export type KeyRemoval = "revokeLease" | "deleteKey" | "wipe" | "watchdog";

/** Details of an invoice attempt. */
interface InvoiceAttempt {
  /** How long the client waited, if it timed out or its next invoice was already due. */
  readonly hungMs?: number;
  /** The call reached the node's invoice database but stored nothing. See `startDryRuns`. */
  readonly isDryRun?: true;
}

/** Events of a multi-member etcd. `member` is the member's name. */
type MemberChange =
  | { readonly kind: "memberStarted"; readonly member: string; readonly endpoint: string }
  /** The member stopped. Its data is kept. */
  | { readonly kind: "memberStopped"; readonly member: string }
  /** The member was paused, as by SIGSTOP. */
  | { readonly kind: "memberPaused"; readonly member: string }
  | { readonly kind: "memberResumed"; readonly member: string }
  /**
   * The member's view of the leader changed, possibly to itself or to none (null). `term` is the
   * raft term.
   */
  | {
      readonly kind: "memberFollows";
      readonly member: string;
      readonly leader: string | null;
      readonly term: number;
    };

/** A client's request to etcd. */
interface EtcdRequestFields {
  readonly client: string;
  /** The member that received the request, or `etcd` if there is only one. */
  readonly member: string;
  /** The request's ID, which the response repeats. */
  readonly call: number;
  readonly request: "put" | "get" | "watch" | "lock";
  readonly key: string;
  /** The value written or, in a response, the value read. Null if the key does not exist. */
  readonly value?: string | null;
  /** Whether the read is serializable, that is, served from the member's local data. */
  readonly serializable?: boolean;
}

/** Events of a scenario's etcd clients. */
type ClientEvent =
  | ({ readonly kind: "etcdAsked" } & EtcdRequestFields)
  | ({
      readonly kind: "etcdAnswered";
      /** The gRPC status code. A write that returns an error may still have been applied. */
      readonly code: StatusCode;
      /** The error message from etcd or the transport. */
      readonly message?: string;
      /** The key's actual value, if the write was skipped because it did not match `expects`. */
      readonly found?: string | null;
      /** Set if the write was skipped because the client had lost its fencing lock. */
      readonly isFencedOff?: true;
      readonly tookMs: number;
    } & EtcdRequestFields)
  /** A watch reported a key's new value, or its deletion (null). */
  | {
      readonly kind: "changeSeen";
      readonly client: string;
      readonly member: string;
      readonly key: string;
      readonly value: string | null;
    }
  /** A client's session has ended, so it can no longer rely on its lock. */
  | { readonly kind: "lockLost"; readonly client: string; readonly key: string }
  /** The client was paused, so it stops renewing its leases. */
  | { readonly kind: "clientPaused"; readonly client: string }
  | { readonly kind: "clientResumed"; readonly client: string }
  /** The client was killed, so its leases have to expire. */
  | { readonly kind: "clientKilled"; readonly client: string };

/** A timeline event about an etcd member. */
export type MemberEvent = MemberChange & EventPosition;

/** One entry of the timeline. */
export type TimelineEvent = EventBody & EventPosition;

/** An event's position on the timeline. */
export interface EventPosition {
  /** The sequence number. It starts at 1 and has no gaps. */
  readonly seq: number;
  /** Milliseconds since the timeline began. */
  readonly atMs: number;
  /** The time in Unix milliseconds. Simulations use the virtual clock, so a seed reproduces it. */
  readonly unixMs: number;
  /** The `seq` of the event that caused this one, if known. */
  readonly cause?: number;
}
