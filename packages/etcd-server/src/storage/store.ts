import type { Clock } from "@leaderlab/clock";
import type { Caller, Etcd } from "@leaderlab/etcd-core";
import type * as etcd from "@leaderlab/proto/etcd";
import { type Awaitable, after, type Call } from "@leaderlab/rpc";
import type { MemberIdentity } from "../common/member-identity.ts";
import type { Header } from "../common/wire.ts";
import type { Consensus } from "./consensus.ts";
import type { Ticker } from "./ticker.ts";

/** Shared by all services: the core, kept at the current time, and the header of responses. */
export interface Store {
  readonly core: Etcd;
  /** How requests reach the core. */
  readonly consensus: Consensus;
  /**
   * Runs a change on behalf of the caller: on this core alone, or on that of each member, so it must do the same on
   * all. `bytes` is about the size of the request.
   */
  write<T>(call: Call, work: (core: Etcd) => T, bytes?: number): Awaitable<T>;
  /** Runs a read that sees everything that was written before it. */
  read<T>(call: Call, work: (core: Etcd) => T): Awaitable<T>;
  /**
   * Runs a request against this core as it is, on behalf of the caller, if auth is on: first the time is updated, so
   * that an expired lease is gone before any read; afterwards the next deadline is looked up.
   */
  apply<T>(call: Call, work: (core: Etcd) => T): T;
  /** Like `apply`, for requests that did not come over the network: everything is allowed. Not for services. */
  applyAsServer<T>(work: (core: Etcd) => T): T;
  /** Like `write`, for changes that the server makes by itself. */
  writeAsServer<T>(work: (core: Etcd) => T): Awaitable<T>;
  /** Whether this member leads. */
  readonly isLeader: boolean;
  readonly header: Header;
  /** A header without a revision, for responses about membership. */
  readonly bareHeader: etcd.ResponseHeaderInput;
  readonly memberId: bigint;
  /** Events on their way to watchers; the watch service updates it. */
  readonly watchTraffic: WatchTraffic;
}

/** How many events were created for watchers, and how many were sent. */
export interface WatchTraffic {
  queuedEvents: number;
  sentEvents: number;
}

export interface StoreParts {
  readonly core: Etcd;
  readonly consensus: Consensus;
  readonly clock: Clock;
  readonly ticker: Ticker;
  readonly identity: MemberIdentity;
  /** Default: every caller is anonymous. */
  readonly callers?: { callerOf(call: Call, authRevision: number): Caller };
}

/** Combines a core with the clock that drives it and the ids in its responses. */
export function createStore(parts: StoreParts): Store {
  const { core, consensus, clock, ticker, identity, callers } = parts;
  const { position } = consensus;
  const ids = { cluster: identity.clusterId.toString(), member: identity.memberId.toString() };
  const callerOf = (call: Call) => callers?.callerOf(call, core.auth.revision) ?? "anonymous";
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
    return applyAsServer(() => core.access.as(callerOf(call), () => work(core)));
  };
  return {
    core,
    consensus,
    write(call, work, bytes = 0) {
      if (consensus.isAlone) return apply(call, work);
      if (!core.auth.isEnabled) return consensus.write(work, bytes);
      const writeAs = (caller: Caller) =>
        consensus.write((each) => each.access.as(caller, () => work(each)), bytes);
      const caller = callerOf(call);
      // The login may be in the log, and not here yet.
      return caller === "invalidToken"
        ? after(consensus.confirmRead(), () => writeAs(callerOf(call)))
        : writeAs(caller);
    },
    read: (call, work) =>
      consensus.isAlone
        ? apply(call, work)
        : after(consensus.confirmRead(), () => apply(call, work)),
    apply,
    applyAsServer,
    writeAsServer: (work) => (consensus.isAlone ? applyAsServer(work) : consensus.write(work, 0)),
    get isLeader() {
      return position.leaderId === identity.memberId;
    },
    // No spread: V8 copies properties slowly, and every response has a header.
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
