import { AsyncQueue } from "@leaderlab/clock";
import { EtcdClientError } from "../errors.ts";
import type {
  EtcdClient,
  KeepAlive,
  KeepAliveStream,
  KeyRange,
  LeaseId,
  RangeRequest,
  TxnRequest,
  WatchEvent,
  WatchResult,
} from "../etcd-client.ts";
import { contains, type NaiveServer, type ReceivedRequest } from "./naive-server.ts";

/**
 * The state of a client's connection to etcd. With "refused", every call and stream fails
 * immediately. With "silent", the link is partitioned: nothing fails, and messages are held until
 * it is up again.
 */
export type Link = "up" | "refused" | "silent";

/**
 * An EtcdClient for a NaiveEtcd, with a link that tests can cut. Responses arrive in a later microtask, as in reality.
 */
export class NaiveClient implements EtcdClient {
  readonly name: string;
  readonly #etcd: NaiveServer;
  readonly #streams = new Set<AsyncQueue<never>>();
  #link: Link = "up";
  #waiting: (() => void)[] = [];
  #dropNext = false;

  constructor(etcd: NaiveServer, name: string) {
    this.#etcd = etcd;
    this.name = name;
  }

  setLink(link: Link): void {
    this.#link = link;
    if (link === "refused") this.breakStreams();
    if (link === "silent") return;
    for (const resume of this.#waiting.splice(0)) resume();
  }

  /** Like a connection reset: streams fail, the next call succeeds. */
  breakStreams(): void {
    for (const stream of this.#streams) stream.close(unavailable("connection reset", false));
  }

  /** The next request takes effect, but the connection breaks before its response arrives. */
  loseNextAnswer(): void {
    this.#dropNext = true;
  }

  get(request: RangeRequest, signal?: AbortSignal) {
    return this.#call({ method: "get", request }, signal, () => this.#etcd.range(request));
  }

  txn(request: TxnRequest, signal?: AbortSignal) {
    return this.#call({ method: "txn", request }, signal, () => this.#etcd.txn(request));
  }

  deleteRange(request: KeyRange, signal?: AbortSignal) {
    return this.#call({ method: "deleteRange", request }, signal, () =>
      this.#etcd.deleteRange(request),
    );
  }

  grant(ttlSeconds: number, signal?: AbortSignal) {
    return this.#call({ method: "grant", request: ttlSeconds }, signal, () =>
      this.#etcd.grant(ttlSeconds),
    );
  }

  revoke(lease: LeaseId, signal?: AbortSignal) {
    return this.#call({ method: "revoke", request: lease }, signal, () => this.#etcd.revoke(lease));
  }

  async *watch(
    range: KeyRange,
    startRevision: number,
    signal: AbortSignal,
  ): AsyncGenerator<WatchResult> {
    const inbox = new AsyncQueue<WatchResult>();
    const report = (change: { revision: number; events: readonly WatchEvent[] }) => {
      const events = change.events.filter((event) => contains(range, event.kv.key));
      const result = { revision: change.revision, created: false, events };
      if (events.length > 0) this.#whenUp(() => inbox.push(result));
    };
    const request = { range, startRevision };
    await this.#call({ method: "watch", request }, signal, () => {
      const missed = this.#etcd.changesFrom(startRevision || this.#etcd.revision + 1);
      inbox.push({ revision: this.#etcd.revision, created: true, events: [] });
      for (const change of missed) report(change);
      this.#etcd.watchers.add(report);
    }).catch((error: unknown) => {
      this.#etcd.watchers.delete(report);
      throw error;
    });
    try {
      yield* this.#readStream(inbox, signal);
    } finally {
      this.#etcd.watchers.delete(report);
    }
  }

  keepAlive(lease: LeaseId, signal: AbortSignal): KeepAliveStream {
    const inbox = new AsyncQueue<KeepAlive>();
    const send = () => {
      if (this.#link === "refused") return inbox.close(unavailable("connection refused", true));
      this.#whenUp(() => {
        this.#record({ method: "keepAlive", request: lease });
        const ttlSeconds = this.#etcd.renew(lease);
        const delayMs = this.#etcd.keepAliveDelayMs;
        if (ttlSeconds === undefined) return;
        if (delayMs === 0) inbox.push({ ttlSeconds });
        else this.#etcd.clock.setTimer(delayMs, () => inbox.push({ ttlSeconds }));
      });
    };
    return { send, [Symbol.asyncIterator]: () => this.#readStream(inbox, signal) };
  }

  async *#readStream<T>(inbox: AsyncQueue<T>, signal: AbortSignal): AsyncGenerator<T> {
    const stream = inbox as AsyncQueue<never>;
    const onAbort = () => inbox.close(signal.reason);
    this.#streams.add(stream);
    signal.addEventListener("abort", onAbort);
    if (signal.aborted) onAbort();
    try {
      yield* inbox;
    } finally {
      this.#streams.delete(stream);
      signal.removeEventListener("abort", onAbort);
    }
  }

  async #call<R>(
    call: Pick<ReceivedRequest, "method" | "request">,
    signal: AbortSignal | undefined,
    execute: () => R,
  ): Promise<R> {
    signal?.throwIfAborted();
    await this.#waitForLink(signal);
    if (this.#link === "refused") throw unavailable("connection refused", true);
    this.#record(call);
    const result = execute();
    const lost = this.#dropNext;
    this.#dropNext = false;
    await this.#waitForLink(signal);
    if (lost || this.#link !== "up") throw unavailable("connection reset", false);
    return result;
  }

  #waitForLink(signal: AbortSignal | undefined): Promise<void> {
    return new Promise((resolve, reject) => {
      const onAbort = () => reject(signal?.reason);
      signal?.addEventListener("abort", onAbort, { once: true });
      this.#whenUp(() => {
        signal?.removeEventListener("abort", onAbort);
        queueMicrotask(resolve);
      });
    });
  }

  #whenUp(resume: () => void): void {
    if (this.#link === "silent") this.#waiting.push(resume);
    else resume();
  }

  #record(call: Pick<ReceivedRequest, "method" | "request">): void {
    this.#etcd.seen.push({ ...call, client: this.name, atMs: this.#etcd.clock.now() });
  }
}

function unavailable(message: string, notSent: boolean): EtcdClientError {
  return new EtcdClientError("UNAVAILABLE", message, { notSent });
}
