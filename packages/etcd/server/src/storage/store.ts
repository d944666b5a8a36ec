import type { Clock } from "@leaderlab/clock";
import { type Caller, type Etcd, EtcdError } from "@leaderlab/etcd-core";
import type * as etcd from "@leaderlab/proto/etcd";
import { type Awaitable, after, type Call } from "@leaderlab/rpc";
import type { MemberIdentity } from "../common/member-identity.ts";
import type { Header } from "../common/wire.ts";
import type { Consensus } from "./consensus.ts";
import type { Ticker } from "./ticker.ts";

/**
 * The request path that all services share. Checks that depend on the member (validation, quota,
 * the caller's identity) happen before a write is proposed. Applying it depends only on the log.
 */
export interface Store {
  readonly core: Etcd;
  readonly consensus: Consensus;
  /**
   * Runs a write on behalf of the caller. In a cluster `work` runs on every member, so it must be
   * deterministic. It also stays in the log, so it should capture neither the call nor the wire
   * request. `bytes` is the approximate size of what it does capture.
   */
  write<T>(call: Call, work: (core: Etcd) => T, bytes?: number): Awaitable<T>;
  /** Runs a linearizable read on behalf of the caller. */
  read<T>(call: Call, work: (core: Etcd) => T): Awaitable<T>;
  /**
   * Runs `work` on the local store on behalf of the caller. It advances the store's time first, so
   * that no read sees an expired lease, and reschedules the ticker afterwards.
   */
  apply<T>(call: Call, work: (core: Etcd) => T): T;
  /** Checks permissions against the local auth state before a request is sent to other members. */
  authorize(call: Call, check: (access: Etcd["access"]) => void): void;
  /** Like `apply`, but without permission checks. Never use it for a client's request. */
  applyAsServer<T>(work: (core: Etcd) => T): T;
  /** Like `write`, for changes that the server initiates. */
  writeAsServer<T>(work: (core: Etcd) => T): Awaitable<T>;
  readonly isLeader: boolean;
  readonly header: Header;
  /** A header without a revision, for membership responses. */
  readonly bareHeader: etcd.ResponseHeaderInput;
  readonly memberId: bigint;
  /** Updated by the watch service, read by the metrics. */
  readonly watchTraffic: WatchTraffic;
}

/** Totals of the watch events that were queued for clients, and of those that were sent. */
export interface WatchTraffic {
  queuedEvents: number;
  sentEvents: number;
}

export interface StoreDeps {
  readonly core: Etcd;
  readonly consensus: Consensus;
  readonly clock: Clock;
  readonly ticker: Ticker;
  readonly identity: MemberIdentity;
  /** Identifies the user behind a call. By default every caller is anonymous. */
  readonly callers?: { identify(call: Call, authRevision: number): Caller };
}

/** Combines a core with the clock that drives it and the ids for its response headers. */
export function createStore(deps: StoreDeps): Store {
  const { core, consensus, clock, ticker, identity, callers } = deps;
  const { position } = consensus;
  const ids = { cluster: identity.clusterId.toString(), member: identity.memberId.toString() };
  const identify = (call: Call) => callers?.identify(call, core.auth.revision) ?? "anonymous";
  const applyAsServer: Store["applyAsServer"] = (work) => {
    core.advance(clock.now());
    try {
      return work(core);
    } finally {
      ticker.arm();
    }
  };
  const apply: Store["apply"] = (call, work) => {
    if (!core.auth.isEnabled) return applyAsServer(work);
    return applyAsServer(() => core.access.as(identify(call), () => work(core)));
  };
  return {
    core,
    consensus,
    write(call, work, bytes = 0) {
      if (consensus.isStandalone) return apply(call, work);
      const caller = identify(call);
      if (caller === "invalidToken" && core.auth.isEnabled) throw new EtcdError("invalidAuthToken");
      // Record the caller even if auth is disabled now, since a pending entry may enable it first.
      return consensus.write(asCaller(caller, work), bytes, call);
    },
    read: (call, work) =>
      consensus.isStandalone
        ? apply(call, work)
        : after(consensus.confirmRead(), () => apply(call, work)),
    apply,
    authorize(call, check) {
      if (!consensus.isStandalone && core.auth.isEnabled) apply(call, () => check(core.access));
    },
    applyAsServer,
    writeAsServer: (work) =>
      consensus.isStandalone ? applyAsServer(work) : consensus.write(work, 0),
    get isLeader() {
      return position.leaderId === identity.memberId;
    },
    // Every response has a header, so avoid a spread, which is slow in V8.
    header: (revision) => ({
      cluster_id: ids.cluster,
      member_id: ids.member,
      raft_term: position.term,
      revision,
    }),
    get bareHeader() {
      return { cluster_id: ids.cluster, member_id: ids.member, raft_term: position.term };
    },
    memberId: identity.memberId,
    watchTraffic: { queuedEvents: 0, sentEvents: 0 },
  };
}

function asCaller<T>(caller: Caller, work: (core: Etcd) => T): (core: Etcd) => T {
  return (core) => core.access.as(caller, () => work(core));
}
