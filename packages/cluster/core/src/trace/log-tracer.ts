import type { MemberDisk, Operation } from "@leaderlab/etcd-member";
import type { TraceChange, TraceWriter } from "./trace-record.ts";
import type { TracedEtcd } from "./traced-etcd.ts";

type EntryChange = Extract<TraceChange, { kind: "logEntry" }>;
type Label = Pick<EntryChange, "client" | "label">;
type Work = Operation["work"];

/**
 * Records when a client's write enters each member's raft log, and whether it is then committed or
 * overwritten. The members share one process, so an entry has the same `work` in every log.
 */
export class LogTracer {
  readonly #writer: TraceWriter;
  /** The labels of requests, and of the proposals made for them. */
  readonly #labels = new WeakMap<object, Label>();
  /** The proposals that some member has committed. */
  readonly #committed = new WeakSet<Work>();
  /** The commit index of each log at the last inspection. A wiped member gets a new log. */
  readonly #commitIndexes = new WeakMap<MemberDisk["log"], number>();
  /** Each member's uncommitted entries. */
  readonly #pending = new Map<string, Map<Work, EntryChange>>();

  constructor(writer: TraceWriter) {
    this.#writer = writer;
  }

  labelRequest(request: object, label: Label): void {
    this.#labels.set(request, label);
  }

  labelProposal(request: object, work: Work): void {
    const label = this.#labels.get(request);
    if (label !== undefined) this.#labels.set(work, label);
  }

  inspect({ members }: TracedEtcd): void {
    for (const { name, log } of members) {
      if (log === undefined) continue;
      const pending = this.#pending.get(name) ?? new Map<Work, EntryChange>();
      this.#pending.set(name, pending);
      this.#addNewEntries(name, log, pending);
      this.#settle(log, pending);
    }
  }

  #addNewEntries(member: string, log: MemberDisk["log"], pending: Map<Work, EntryChange>): void {
    const { commit } = log.hardState;
    const firstIndex = Math.max(log.firstIndex, (this.#commitIndexes.get(log) ?? 0) + 1);
    this.#commitIndexes.set(log, commit);
    for (let index = firstIndex; index <= log.lastIndex; index++) {
      const { term = 0, data } = log.entry(index) ?? {};
      const label = data && this.#labels.get(data.work);
      if (data === undefined || label === undefined || pending.has(data.work)) continue;
      const entry = { kind: "logEntry", member, index, term, ...label } as const;
      const uncommitted = { ...entry, state: "uncommitted" } as const;
      pending.set(data.work, uncommitted);
      if (index > commit) this.#writer.write(uncommitted);
    }
  }

  #settle(log: MemberDisk["log"], pending: Map<Work, EntryChange>): void {
    for (const [work, entry] of pending) {
      const isInLog = log.entry(entry.index)?.data?.work === work;
      if (isInLog && entry.index > log.hardState.commit) continue;
      if (isInLog) this.#committed.add(work);
      // A snapshot replaces the entries that it covers, whether or not they were committed.
      const isCommitted = entry.index <= log.hardState.commit && this.#committed.has(work);
      this.#writer.write({ ...entry, state: isCommitted ? "committed" : "discarded" });
      pending.delete(work);
    }
  }
}
