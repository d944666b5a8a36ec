import { type Bytes, equalBytes, toBytes } from "./bytes.ts";
import { contenderKey, contenderPrefix, createdAt, oldestContender } from "./contender.ts";
import { ElectionError } from "./errors.ts";
import type { KeyValue, TxnRequest, TxnResult } from "./etcd-client.ts";
import { neverAborts } from "./never-aborts.ts";
import { type ObservedLeader, observeLeader } from "./observe-leader.ts";
import type { LeaseHolder, Session } from "./session.ts";
import { untilAvailable } from "./until-available.ts";
import { waitDeletes } from "./wait-deletes.ts";
import { withDeadline } from "./with-deadline.ts";

/** How long an aborted campaign tries to delete its key. lnd uses the same timeout to resign. */
const resignTimeoutMs = 5000;

export interface CampaignOptions {
  /** Aborts the campaign. */
  readonly signal?: AbortSignal | undefined;
  /**
   * What happens to the key when the signal aborts. "resign" (the default) deletes it, trying for at most 5 s, so that
   * successors move up at once. "leave" keeps it until the lease ends, and successors wait for that: this is what a
   * waiting lnd does when it is stopped, because it cancels Go's whole client and the deletion with it.
   */
  readonly onAbort?: "resign" | "leave";
}

/** A leader that was elected earlier, identified by its key. */
export interface ResumedLeader {
  readonly key: string | Bytes;
  /** The key's create revision. */
  readonly revision: number;
}

/**
 * One contender in an election: the oldest key under `name/` leads, and each contender's key lives as long as its
 * session's lease. An election does not watch its session; see `campaign`. Only one call at a time, as in Go.
 *
 * Mirrors: etcd clientv3/concurrency Election, byte for byte on the wire.
 */
export class Election<Holder extends LeaseHolder = Session> {
  readonly session: Holder;
  readonly #name: Bytes;
  readonly #prefix: Bytes;
  #key: Bytes | undefined;
  #revision = 0;
  #headerRevision = 0;
  #contending = false;

  /** `name` is used unchanged and a slash is always added: `/leader/` contends under `/leader//`. */
  constructor(session: Holder, name: string | Bytes) {
    this.session = session;
    this.#name = toBytes(name);
    this.#prefix = contenderPrefix(name);
  }

  /** Continues as a leader that was elected earlier, identified by its key. Mirrors: concurrency.ResumeElection. */
  static resume<Holder extends LeaseHolder>(
    session: Holder,
    name: string | Bytes,
    leader: ResumedLeader,
  ): Election<Holder> {
    const election = new Election(session, name);
    election.#contend(toBytes(leader.key), leader.revision);
    return election;
  }

  /** The contender's key; undefined before a campaign, after resigning and after losing the leadership. */
  get key(): Bytes | undefined {
    return this.#key;
  }

  /** The create revision of the contender's key, which decides its place in the queue; 0 before a campaign. */
  get revision(): number {
    return this.#revision;
  }

  /** The store's revision in etcd's response to the last successful write; 0 before. Mirrors: Header. */
  get headerRevision(): number {
    return this.#headerRevision;
  }

  /**
   * Puts the contender's key, unless it already exists, and resolves when no older one is left: then it leads. An
   * existing key with another value is updated.
   *
   * It waits as long as it takes and survives etcd outages. It does *not* end with the session: a contender whose key
   * has expired finds no older key and leads without a key in etcd, as Go's and lnd's do. To avoid that, pass
   * `AbortSignal.any([signal, session.signal])`.
   *
   * Rejects with the signal's reason, with an ElectionError, or with an EtcdClientError that waiting does not fix
   * (including UNAVAILABLE when the connection breaks while the key is being put).
   */
  async campaign(value: string | Bytes, options: CampaignOptions = {}): Promise<void> {
    const { signal = neverAborts(), onAbort = "resign" } = options;
    const bytes = toBytes(value);
    const { existing, revision, key, headerRevision } = await this.#enter(bytes, signal);
    this.#contend(key, revision);
    if (existing !== undefined && !equalBytes(existing.value, bytes)) {
      await this.#proclaimOrResign(bytes, signal);
    }
    const { client, clock } = this.session;
    const maxCreateRevision = revision - 1;
    try {
      await waitDeletes({ client, clock, prefix: this.#prefix, maxCreateRevision, signal });
    } catch (error) {
      if (signal.aborted && onAbort === "resign") await this.#resignQuietly();
      this.#withdraw({ keepKey: !signal.aborted });
      throw error;
    }
    this.#headerRevision = headerRevision;
  }

  /** Changes the value of the leader's key. Rejects with "election: not leader" when the key no longer exists. */
  async proclaim(value: string | Bytes, signal?: AbortSignal): Promise<void> {
    const key = this.#key;
    if (!this.#contending || key === undefined) throw new ElectionError("notLeader");
    const put = { key, value: toBytes(value), lease: this.session.lease };
    const result = await this.#txn(
      {
        compare: [createdAt(key, this.#revision)],
        success: [{ kind: "put", request: put }],
        failure: [],
      },
      signal,
    );
    if (!result.succeeded) {
      this.#key = undefined;
      throw new ElectionError("notLeader");
    }
    this.#headerRevision = result.revision;
  }

  /**
   * Deletes the contender's key, unless it has been recreated since the campaign, and keeps the
   * lease. A missing key is not an error. The contender leaves the election even if the request
   * fails.
   */
  async resign(signal?: AbortSignal): Promise<void> {
    const key = this.#key;
    const contending = this.#contending;
    const revision = this.#revision;
    this.#withdraw({ keepKey: false });
    if (!contending || key === undefined) return;
    const result = await this.#txn(
      {
        compare: [createdAt(key, revision)],
        success: [{ kind: "deleteRange", request: { key } }],
        failure: [],
      },
      signal,
    );
    this.#headerRevision = result.revision;
  }

  /** Returns the current leader. Rejects with "election: no leader" if there is none. */
  async leader(signal?: AbortSignal): Promise<ObservedLeader> {
    const { client, clock } = this.session;
    const request = oldestContender(this.#prefix);
    const found = await untilAvailable({ clock, signal, repeatable: true }, () =>
      client.get(request, signal),
    );
    const kv = found.kvs[0];
    if (kv === undefined) throw new ElectionError("noLeader");
    return { kv, revision: found.revision };
  }

  /** Yields the current leader, then each new leader and proclaimed value. See `observeLeader`. */
  observe(signal: AbortSignal): AsyncGenerator<ObservedLeader> {
    const { client, clock } = this.session;
    return observeLeader({ client, clock, name: this.#name, signal });
  }

  /** Puts the contender's key, or finds the one from an earlier campaign of this session. */
  async #enter(value: Bytes, signal: AbortSignal) {
    const { lease } = this.session;
    const key = contenderKey(this.#prefix, lease);
    const result = await this.#txn(
      {
        compare: [createdAt(key, 0)],
        success: [{ kind: "put", request: { key, value, lease } }],
        failure: [{ kind: "range", request: { key } }],
      },
      signal,
    );
    const headerRevision = result.revision;
    if (result.succeeded) {
      return { key, revision: headerRevision, headerRevision, existing: undefined };
    }
    const existing = onlyKey(result);
    return { key, revision: existing.createRevision, headerRevision, existing };
  }

  async #proclaimOrResign(value: Bytes, signal: AbortSignal): Promise<void> {
    try {
      await this.proclaim(value, signal);
    } catch (error) {
      await this.#resignQuietly();
      throw error;
    }
  }

  /** Resigns and ignores any failure, so that it does not mask the error being handled. */
  async #resignQuietly(): Promise<void> {
    const attempt = (signal: AbortSignal) => this.resign(signal);
    await withDeadline(this.session.clock, resignTimeoutMs, attempt).catch(() => {});
  }

  /**
   * Sends a transaction. It waits for a connection, but is not retried once it may have reached
   * etcd.
   */
  #txn(request: TxnRequest, signal: AbortSignal | undefined): Promise<TxnResult> {
    const { client, clock } = this.session;
    return untilAvailable({ clock, signal, repeatable: false }, () => client.txn(request, signal));
  }

  #contend(key: Bytes, revision: number): void {
    this.#key = key;
    this.#revision = revision;
    this.#contending = true;
  }

  #withdraw({ keepKey }: { keepKey: boolean }): void {
    if (!keepKey) this.#key = undefined;
    this.#contending = false;
  }
}

/** Returns the key from the transaction's first response, which must be a range with a result. */
function onlyKey(result: TxnResult): KeyValue {
  const first = result.responses[0];
  const kv = first?.kind === "range" ? first.response.kvs[0] : undefined;
  if (kv === undefined) throw new ElectionError("unexpectedResponse");
  return kv;
}
