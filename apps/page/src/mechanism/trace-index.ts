import type { TraceRecord } from "@leaderlab/cluster-core/memory";
import { countFirst, type TimelineEvent } from "@leaderlab/cluster-core/state";

/** The trace records of one kind. */
export type Traced<Kind extends TraceRecord["kind"]> = Extract<TraceRecord, { kind: Kind }>;

/** Looks up the past of a run: the records and events of one subject, up to a time. */
export class TraceIndex {
  /** The nodes and clients with a traced connection, in the order of their names. */
  readonly owners: readonly string[];
  readonly members: readonly string[];
  readonly #records = new Map<string, TraceRecord[]>();
  readonly #events = new Map<string, TimelineEvent[]>();
  readonly #leaseOwners = new Map<string, string>();
  readonly #keyLeases = new Map<string, string>();

  constructor(trace: readonly TraceRecord[], events: readonly TimelineEvent[]) {
    const owners = new Set<string>();
    const members = new Set<string>();
    for (const record of trace) {
      append(this.#records, `${record.kind} ${getSubject(record)}`, record);
      if (record.kind === "connection") owners.add(record.owner);
      if (record.kind === "session") this.#leaseOwners.set(record.lease, record.owner);
      if (record.kind === "key") this.#keyLeases.set(record.key, record.lease);
    }
    for (const event of events) {
      if ("node" in event) append(this.#events, event.node, event);
      if (event.kind === "wiped") append(this.#events, event.process, event);
      if (event.kind === "memberStarted") members.add(event.member);
    }
    this.owners = sortNames(owners);
    this.members = sortNames(members);
  }

  /** Returns the records of one kind about an owner, a lease or a member, up to `atMs`. */
  records<Kind extends TraceRecord["kind"]>(kind: Kind, subject: string, atMs: number) {
    const records: readonly unknown[] = until(this.#records.get(`${kind} ${subject}`), atMs);
    return records as readonly Traced<Kind>[];
  }

  /** Returns a node's events, or the wipes of any other process, up to `atMs`. */
  events(name: string, atMs: number): readonly TimelineEvent[] {
    return until(this.#events.get(name), atMs);
  }

  /** Returns the node or client whose lease a key is attached to. */
  findKeyOwner(key: string): string | undefined {
    return this.#leaseOwners.get(this.#keyLeases.get(key) ?? "");
  }
}

function getSubject(record: TraceRecord): string {
  if ("owner" in record) return record.owner;
  if ("lease" in record) return record.lease;
  if ("candidate" in record) return record.candidate;
  return "member" in record ? record.member : "";
}

function append<Item>(lists: Map<string, Item[]>, key: string, item: Item): void {
  const list = lists.get(key);
  if (list === undefined) lists.set(key, [item]);
  else list.push(item);
}

function until<Item extends { readonly atMs: number }>(items: Item[] = [], atMs = 0): Item[] {
  const count = countFirst(items, (item) => item.atMs <= atMs);
  return items.slice(0, count);
}

function sortNames(names: Iterable<string>): readonly string[] {
  return [...names].sort((a, b) => a.localeCompare(b, "en", { numeric: true }));
}
