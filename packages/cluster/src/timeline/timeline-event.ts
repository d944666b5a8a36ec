import type { StatusCode } from "@leaderlab/election";
import type { OverrideSettings, WalletState } from "@leaderlab/lnd-sim";
import type { FaultSpec } from "../faults/fault-table.ts";
import type { InvariantName } from "./invariant-table.ts";
import type { MoneyEvent } from "./state/money-event.ts";
import type { ClosedWindow, WindowName } from "./window-table.ts";

/** An event without its time. `node` is a node's name; a lease id is in hexadecimal, as in its election key. */
export type EventBody =
  | { readonly kind: "etcdStarted"; readonly endpoint: string }
  /** Its process ended; its state is kept. */
  | { readonly kind: "etcdStopped"; readonly endpoint: string }
  | MemberChange
  | ClientEvent
  /** A fault is active from now on, until it is undone. */
  | { readonly kind: "faultInjected"; readonly fault: string; readonly spec: FaultSpec }
  | { readonly kind: "faultUndone"; readonly fault: string }
  /** The cluster's time was made faster or slower, or was stopped (0). */
  | { readonly kind: "timeChanged"; readonly speed: number }
  /** Stopped time was advanced. */
  | { readonly kind: "timeAdvanced"; readonly ms: number }
  /**
   * This process did not run for this many real milliseconds: it was stopped, or its machine slept or was overloaded.
   * The cluster's time was stopped meanwhile, so no lease expired.
   */
  | { readonly kind: "stoodStill"; readonly durationMs: number }
  /** A proxy in front of the nodes accepts clients at this address. */
  | { readonly kind: "proxyStarted"; readonly endpoint: string }
  /** It uses another node now, or none (null): clients of the former one have been disconnected. */
  | {
      readonly kind: "proxyTurned";
      readonly from: string | null;
      readonly to: string | null;
      readonly why: string;
    }
  | { readonly kind: "postgresStarted"; readonly dsn: string }
  /** `member` is the etcd that it talks to, when there are several. */
  | { readonly kind: "nodeStarted"; readonly node: string; readonly member?: string }
  | { readonly kind: "campaigning"; readonly node: string; readonly lease: string }
  /** Its key is in etcd. The oldest key leads; recordings of revisions 1 and 2 have no such events. */
  | { readonly kind: "queued"; readonly node: string; readonly lease: string }
  | { readonly kind: "elected"; readonly node: string; readonly lease: string }
  | { readonly kind: "state"; readonly node: string; readonly state: WalletState }
  /** A node's behaviour was changed beyond lnd's own flags. */
  | {
      readonly kind: "knobsTurned";
      readonly node: string;
      readonly changes: Partial<OverrideSettings>;
    }
  | { readonly kind: "walletCreated"; readonly node: string }
  /** The process was killed: nothing is resigned, the lease must run out. */
  | { readonly kind: "killed"; readonly node: string }
  /** The process was frozen, as SIGSTOP does. */
  | { readonly kind: "paused"; readonly node: string }
  /** … and continued, as SIGCONT does. */
  | { readonly kind: "resumed"; readonly node: string }
  /** A graceful stop was requested. */
  | { readonly kind: "stopping"; readonly node: string }
  | { readonly kind: "resigned"; readonly node: string }
  | { readonly kind: "leadershipLost"; readonly node: string }
  /**
   * A node whose election key is gone wrote to the database successfully: neither etcd nor Postgres checks who leads.
   * Recorded once for each lost key.
   */
  | { readonly kind: "deposedWrite"; readonly node: string; readonly lease: string }
  /** etcd deleted an election key because its lease had run out. */
  | { readonly kind: "leaseExpired"; readonly node: string; readonly lease: string }
  | {
      readonly kind: "exited";
      readonly node: string;
      readonly code: number;
      readonly message?: string;
    }
  /** A readiness probe made a node ready, or no longer ready: see `startReadinessProbes`. */
  | { readonly kind: "readinessChanged"; readonly node: string; readonly isReady: boolean }
  /** A client's invoice was accepted by a node, or through the proxy: see `startInvoiceWorkload`. */
  | ({ readonly kind: "invoiceAdded"; readonly target: string } & InvoiceAttempt)
  /** It was refused, or not answered in time; `target` is null when there was no node to call. */
  | ({
      readonly kind: "invoiceFailed";
      readonly target: string | null;
      readonly reason: string;
    } & InvoiceAttempt)
  /** No invoices are tried for now, so service is not measured. */
  | { readonly kind: "invoicesPaused" }
  | MoneyEvent
  /** From the end of one leader to SERVER_ACTIVE on the next. */
  | {
      readonly kind: "failover";
      readonly from: string;
      readonly to: string;
      readonly durationMs: number;
    }
  /** A condition begins that the real lnd has now and then: see WindowName. */
  | {
      readonly kind: "windowOpened";
      readonly window: WindowName;
      readonly nodes: readonly string[];
    }
  | ({ readonly kind: "windowClosed" } & ClosedWindow)
  /** Something happened that never happens with the real lnd and etcd: see InvariantName. */
  | {
      readonly kind: "violation";
      readonly invariant: InvariantName;
      readonly message: string;
    };

/** How an invoice was tried. */
interface InvoiceAttempt {
  /** How long the client waited, if it timed out or its next invoice was already due. */
  readonly hungMs?: number;
  /** The call went to the node's invoice database, but stored nothing: see `startDryRuns`. */
  readonly isDryRun?: true;
}

/** What happens to a member of an etcd of several; `member` is its name. */
type MemberChange =
  | { readonly kind: "memberStarted"; readonly member: string; readonly endpoint: string }
  /** Its process ended; its disk is kept. */
  | { readonly kind: "memberStopped"; readonly member: string }
  /** Its process was frozen, as SIGSTOP does. */
  | { readonly kind: "memberPaused"; readonly member: string }
  | { readonly kind: "memberResumed"; readonly member: string }
  /** It knows another leader, perhaps itself, or none (null). `term` counts the elections. */
  | {
      readonly kind: "memberFollows";
      readonly member: string;
      readonly leader: string | null;
      readonly term: number;
    };

/** What a client asks of etcd. */
interface AskedOfEtcd {
  readonly client: string;
  /** The member that is asked; `etcd` when there is only one. */
  readonly member: string;
  /** The number of the request: the answer has the same. */
  readonly call: number;
  readonly request: "put" | "get" | "watch" | "lock";
  readonly key: string;
  /** What is written or, in an answer, what was read: null when there is no such key. */
  readonly value?: string | null;
  /** Whether the member answers from its own copy. */
  readonly serializable?: boolean;
}

/** What a scenario's clients of etcd do and see. */
type ClientEvent =
  | ({ readonly kind: "etcdAsked" } & AskedOfEtcd)
  | ({
      readonly kind: "etcdAnswered";
      /** gRPC's, by name. An error of a write does not say whether it took place. */
      readonly code: StatusCode;
      /** The error's text, as etcd or the connection put it. */
      readonly message?: string;
      /** Nothing was written, because the key had this value and not the expected one. */
      readonly found?: string | null;
      /** Nothing was written, because the client had lost the lock that fenced the write. */
      readonly isFencedOff?: true;
      readonly tookMs: number;
    } & AskedOfEtcd)
  /** A watch reports a key's new value; null: it was deleted. */
  | {
      readonly kind: "changeSeen";
      readonly client: string;
      readonly member: string;
      readonly key: string;
      readonly value: string | null;
    }
  /** A client's session has ended, so it can no longer rely on its lock. */
  | { readonly kind: "lockLost"; readonly client: string; readonly key: string }
  /** Its process was frozen: it renews no lease. */
  | { readonly kind: "clientPaused"; readonly client: string }
  | { readonly kind: "clientResumed"; readonly client: string }
  /** Its process was killed: its leases must run out. */
  | { readonly kind: "clientKilled"; readonly client: string };

/** Such an event on the timeline. */
export type MemberEvent = MemberChange & EventPlace;

/** One entry of the timeline. */
export type TimelineEvent = EventBody & EventPlace;

/** Where and when an event is on the timeline. */
export interface EventPlace {
  /** From 1 on, without gaps. */
  readonly seq: number;
  /** Milliseconds since the timeline began. */
  readonly atMs: number;
  /** Unix milliseconds; in simulation the virtual clock's, so that a seed gives the same ones again. */
  readonly unixMs: number;
  /** The `seq` of the event that led to this one; absent where it has no cause, or none is known. */
  readonly cause?: number;
}
