import type { Clock, HostClock } from "@leaderlab/clock";
import type { Operation, PeerMessage } from "@leaderlab/etcd-member";
import type { LeaderCheckEvent } from "@leaderlab/lnd-node";
import { ConnectionTracer } from "./connection-tracer.ts";
import { LeaseTracer } from "./lease-tracer.ts";
import { LogTracer } from "./log-tracer.ts";
import type { TraceChange, TraceRecord, TraceWriter, VoteState } from "./trace-record.ts";
import type { TracedEtcd } from "./traced-etcd.ts";

const defaultMaxRecords = 50_000;

/**
 * Records the mechanism behind a simulated run: sessions, keep-alives, connections, watches, leader
 * checks, leases, raft logs and votes. It only reads and is told. It sets no timer and draws no
 * random number, so the run is the same without it.
 */
export class Tracer implements TraceWriter {
  readonly #records: TraceRecord[] = [];
  readonly #maxRecords: number;
  readonly #leases = new LeaseTracer(this);
  readonly #logs = new LogTracer(this);
  #clock: Pick<Clock, "now"> = { now: () => 0 };
  #readEtcd: (() => TracedEtcd) | undefined;
  #onEtcdChange: ((etcd: TracedEtcd, atMs: number) => void) | undefined;
  #connectionCount = 0;

  constructor(maxRecords = defaultMaxRecords) {
    this.#maxRecords = maxRecords;
  }

  /** The records so far, in order of time. The list grows as the run advances. */
  get records(): readonly TraceRecord[] {
    return this.#records;
  }

  /** Takes the times of all records from the run's clock. */
  useClock(clock: Pick<Clock, "now">): void {
    this.#clock = clock;
  }

  now(): number {
    return this.#clock.now();
  }

  write(change: TraceChange): void {
    const room = this.#maxRecords - this.#records.length;
    if (room === 0) return;
    this.#records.push({ atMs: this.now(), ...(room > 1 ? change : { kind: "truncated" }) });
  }

  /** Returns the tracer for a new connection to etcd. `clock` is that of the owner's process. */
  traceConnection(owner: string, clock: HostClock): ConnectionTracer {
    return new ConnectionTracer({
      owner,
      connection: ++this.#connectionCount,
      writer: this,
      timeAfter: (delayMs) => this.#timeAfter(delayMs, clock),
      onWrite: (request, label) => this.#logs.labelRequest(request, { client: owner, label }),
    });
  }

  /** Returns the listener for a node's leader check. */
  traceLeaderCheck(owner: string, clock: HostClock): (event: LeaderCheckEvent) => void {
    return ({ delayMs, ...event }) =>
      this.write({
        kind: "leaderCheck",
        owner,
        ...event,
        ...(delayMs !== undefined && { dueMs: this.#timeAfter(delayMs, clock) }),
      });
  }

  /** Returns the listener for the raft messages that one of `members` sends and receives. */
  traceVotes(
    id: bigint,
    members: readonly { readonly id: bigint; readonly name: string }[],
  ): (message: PeerMessage) => void {
    const getName = (member: bigint) => members.find((other) => other.id === member)?.name ?? "";
    const write = (candidate: bigint, voter: bigint, state: VoteState) =>
      this.write({ kind: "vote", candidate: getName(candidate), voter: getName(voter), state });
    return (message) => {
      const { kind, from, to } = message;
      if (kind === "vote" || kind === "preVote") write(from, to, from === id ? "sent" : "received");
      else if ((kind === "voteResponse" || kind === "preVoteResponse") && from === id)
        write(to, from, message.reject ? "rejected" : "granted");
    };
  }

  /** Starts to follow etcd, which must then call `inspectEtcd` whenever it may have changed. */
  traceEtcd(read: () => TracedEtcd): void {
    this.#readEtcd = read;
    this.inspectEtcd();
  }

  /** Calls `listener` now, and whenever etcd may have changed. */
  onEtcdChange(listener: (etcd: TracedEtcd, atMs: number) => void): void {
    this.#onEtcdChange = listener;
    this.inspectEtcd();
  }

  /** Records what has changed in etcd since the last call. */
  inspectEtcd(): void {
    const etcd = this.#readEtcd?.();
    if (etcd === undefined) return;
    this.#logs.inspect(etcd);
    this.#leases.inspect(etcd);
    this.#onEtcdChange?.(etcd, this.now());
  }

  /** Notes that a member proposes `work` for a client's request. */
  onProposal(request: object, work: Operation["work"]): void {
    this.#logs.labelProposal(request, work);
  }

  /** Returns when a delay on a process's clock, which may drift, ends on the timeline. */
  #timeAfter(delayMs: number, { driftPartsPerMillion }: HostClock): number {
    return this.now() + delayMs / (1 + driftPartsPerMillion / 1_000_000);
  }
}
