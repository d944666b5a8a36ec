import { type HostClock, nothingSettled } from "@leaderlab/clock";
import { type Etcd, EtcdError, type WatchStream } from "@leaderlab/etcd-core";
import type { RequestContext } from "@leaderlab/etcd-member";
import type { ChunkContent } from "../../faults/toxic.ts";
import {
  toCoreRange,
  toCoreRead,
  toCoreTxn,
  toPortRange,
  toPortTxn,
  toPortWatch,
} from "./etcd-conversions.ts";
import type {
  EtcdReply,
  EtcdRequest,
  EtcdUnaryRequest,
  EtcdUnaryResponse,
} from "./etcd-messages.ts";
import type { LeaderMonitor } from "./leader-monitor.ts";
import type { ConnectionEnd } from "./memory-connection.ts";
import type { RequestEffect } from "./rpc-faults.ts";

/** An etcd, as the connections of its clients see it. What needs other members answers later. */
export interface EtcdOfConnections {
  /** The clock of its current process. */
  readonly clock: HostClock;
  readonly core: Etcd;
  /** Whether it renews leases without asking anybody, or refusing or delaying some requests. */
  readonly renewsAtOnce: boolean;
  /** Undefined when it answers clients: a member that has started does so when it is in touch with a quorum. */
  readonly untilServing?: Promise<void> | undefined;
  /** Undefined for a single member, which always leads. */
  readonly monitor?: LeaderMonitor | undefined;
  /** The effect of faults on a request. */
  outcome(method: string): RequestEffect;
  /** Runs work on the core, at the current time. */
  apply<T>(work: (core: Etcd) => T): T;
  answer(
    request: EtcdUnaryRequest,
    context?: RequestContext,
  ): EtcdUnaryResponse | Promise<EtcdUnaryResponse>;
  /** Renews a lease, and returns its TTL in seconds; 0 when it is gone. */
  renew(lease: bigint, context?: RequestContext): number | Promise<number>;
  forget(client: EtcdClientConnection): void;
}

/** A client's connection, seen from etcd. */
export class EtcdClientConnection {
  readonly #etcd: EtcdOfConnections;
  readonly #endpoint: ConnectionEnd;
  readonly #watches = new Map<number, WatchStream>();
  /** Streams that end without a leader, with what leaves the monitor. */
  readonly #led = new Map<number, () => void>();
  /** The last renewal of each keep-alive stream: etcd answers one at a time. */
  readonly #renewals = new Map<number, Promise<unknown>>();

  /** Calls that a cluster member has not finished. Aborting one keeps it from being proposed later. */
  readonly #cancelable = new Map<number, AbortController>();

  constructor(etcd: EtcdOfConnections, endpoint: ConnectionEnd) {
    this.#etcd = etcd;
    this.#endpoint = endpoint;
    endpoint.onMessage = (message) => this.#take(message as EtcdRequest);
    endpoint.onAsk = (request) => this.#renewAtOnce(request as EtcdRequest);
    endpoint.onClose = () => this.close();
  }

  close(): void {
    this.#endpoint.close();
    this.#etcd.forget(this);
    for (const stream of this.#watches.values()) stream.close();
    this.#watches.clear();
    for (const leave of this.#led.values()) leave();
    this.#led.clear();
    this.#renewals.clear();
    for (const controller of this.#cancelable.values()) controller.abort();
    this.#cancelable.clear();
  }

  #take(request: EtcdRequest): unknown {
    const { untilServing } = this.#etcd;
    if (untilServing !== undefined) return untilServing.then(() => void this.#take(request));
    if (request.method === "cancel") return this.#cancel(request.call);
    const { delayMs, refusal } = this.#etcd.outcome(request.method);
    if (delayMs === 0) return this.#goOn(request, refusal);
    return this.#etcd.clock.setTimer(delayMs, () => this.#goOn(request, refusal));
  }

  #goOn(
    request: Exclude<EtcdRequest, { method: "cancel" }>,
    refusal: RequestEffect["refusal"],
  ): unknown {
    if (refusal === undefined) return this.#answer(request);
    return this.#reply({ call: request.call, refused: refusal });
  }

  /** A request only settles promises of watchers, and without a new revision there are none to notify. */
  #answer(request: Exclude<EtcdRequest, { method: "cancel" }>): unknown {
    const { revision } = this.#etcd.core;
    try {
      if (request.method === "LeaseKeepAlive") this.#keepAlive(request);
      else if (request.method === "Watch") this.#watch(request);
      else {
        const { call } = request;
        const answer = this.#etcd.answer(request, this.#context(call));
        if (answer instanceof Promise) {
          const finished = answer.finally(() => this.#cancelable.delete(call));
          this.#replyLater(call, finished, (one) => ({ answer: one }));
        } else this.#reply({ call, answer });
      }
    } catch (error) {
      this.#reply({ call: request.call, refused: refusalOf(error) });
    }
    // With several members the answer comes later, from promises.
    const isOver = this.#etcd.monitor === undefined && this.#etcd.core.revision === revision;
    return isOver ? nothingSettled : undefined;
  }

  #keepAlive({ call, request: { lease } }: RequestOf<"LeaseKeepAlive">): void {
    const content = { kind: "keepAlive", lease } as const;
    if (this.#etcd.monitor !== undefined) {
      this.#lead(call);
      const renewal = this.#renewNext(call, lease);
      this.#replyLater(call, renewal, (one) => ({ ttlSeconds: one }), content);
      return;
    }
    const ttlSeconds = this.#etcd.renew(lease);
    if (ttlSeconds instanceof Promise) {
      this.#replyLater(call, ttlSeconds, (one) => ({ ttlSeconds: one }), content);
    } else this.#endpoint.send({ call, ttlSeconds } satisfies EtcdReply, content);
  }

  /** Renews a lease when everything that came before on its stream is answered. */
  #renewNext(call: number, lease: bigint): Promise<number> {
    const context = this.#context(call);
    const renew = async () => this.#etcd.renew(lease, context);
    const before = this.#renewals.get(call);
    const renewal = before === undefined ? renew() : before.then(renew);
    this.#renewals.set(call, renewal);
    return renewal;
  }

  /** Ends a stream when its member has no leader. Throws `noLeader` if it has none now. */
  #lead(call: number): void {
    const { monitor } = this.#etcd;
    if (monitor === undefined || this.#led.has(call)) return;
    if (!monitor.knowsLeader) throw new EtcdError("noLeader");
    const leave = monitor.onLost(() => {
      this.#reply({ call, refused: refusalOf(new EtcdError("noLeader")) });
      this.#cancel(call);
    });
    this.#led.set(call, leave);
  }

  #replyLater<T>(
    call: number,
    answer: Promise<T>,
    body: (answer: T) => { answer: EtcdUnaryResponse } | { ttlSeconds: number },
    content?: ChunkContent,
  ): void {
    answer.then(
      (one) => this.#endpoint.send({ call, ...body(one) } satisfies EtcdReply, content),
      (error) => this.#reply({ call, refused: refusalOf(error) }),
    );
  }

  /** Keep-alives are most of what reaches etcd, and undisturbed ones have no other effect than this. */
  #renewAtOnce(request: EtcdRequest): EtcdReply | undefined {
    if (request.method !== "LeaseKeepAlive" || !this.#etcd.renewsAtOnce) return undefined;
    const { call } = request;
    try {
      const ttlSeconds = this.#etcd.renew(request.request.lease);
      return ttlSeconds instanceof Promise ? undefined : { call, ttlSeconds };
    } catch (error) {
      return { call, refused: refusalOf(error) };
    }
  }

  #watch({ call, request }: RequestOf<"Watch">): void {
    const { range, startRevision, requireLeader } = request;
    if (requireLeader === true) this.#lead(call);
    const stream = this.#etcd.apply((core) =>
      core.openWatchStream({
        push: (response) => {
          const { canceled, cancelReason = "", compactRevision = 0, events } = response;
          if (compactRevision > 0) this.#reply({ call, refused: compacted });
          else if (canceled) {
            this.#reply({ call, refused: { code: "FAILED_PRECONDITION", text: cancelReason } });
          } else {
            const reply: EtcdReply = { call, watched: toPortWatch(response) };
            this.#endpoint.send(reply, events.length > 0 ? { kind: "watchEvents" } : undefined);
          }
          return true;
        },
      }),
    );
    this.#watches.set(call, stream);
    this.#etcd.apply(() => stream.create({ ...toCoreRange(range), startRevision }));
  }

  #cancel(call: number): unknown {
    this.#watches.get(call)?.close();
    this.#watches.delete(call);
    this.#led.get(call)?.();
    this.#led.delete(call);
    this.#renewals.delete(call);
    this.#cancelable.get(call)?.abort();
    this.#cancelable.delete(call);
    return nothingSettled;
  }

  /** Returns a call's cancellation context. A standalone etcd never waits, and needs none. */
  #context(call: number): RequestContext | undefined {
    if (this.#etcd.monitor === undefined) return undefined;
    const controller = this.#cancelable.get(call) ?? new AbortController();
    this.#cancelable.set(call, controller);
    return controller;
  }

  #reply(reply: EtcdReply): void {
    this.#endpoint.send(reply);
  }
}

/** etcd's refusal as the client receives it. Throws any other error. */
function refusalOf(error: unknown) {
  if (!(error instanceof EtcdError)) throw error;
  return { code: error.code, text: error.message };
}

type RequestOf<M extends EtcdRequest["method"]> = Extract<EtcdRequest, { method: M }>;

const compacted = {
  code: "OUT_OF_RANGE",
  text: "etcdserver: mvcc: required revision has been compacted",
} as const;

/** The answer of a store. */
export function answerOf(core: Etcd, question: EtcdUnaryRequest): EtcdUnaryResponse {
  switch (question.method) {
    case "Range":
      return toPortRange(core.range(toCoreRead(question.request)));
    case "Txn":
      return toPortTxn(core.txn(toCoreTxn(question.request)));
    case "DeleteRange": {
      const { revision, deleted } = core.deleteRange(toCoreRange(question.request));
      return { revision, deleted };
    }
    case "LeaseGrant":
      return core.leaseGrant(0n, question.request.ttlSeconds);
    case "LeaseRevoke":
      core.leaseRevoke(question.request.lease);
      return {};
  }
}
