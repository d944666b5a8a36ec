import { type HostClock, nothingSettled } from "@leaderlab/clock";
import type { ChunkContent } from "@leaderlab/cluster-faults";
import { type Etcd, EtcdError, type WatchStream } from "@leaderlab/etcd-core";
import type { RequestContext } from "@leaderlab/etcd-member";
import {
  toCoreRange,
  toCoreRead,
  toCoreTxn,
  toPortRange,
  toPortTimeToLive,
  toPortTxn,
  toPortWatch,
} from "./etcd-conversions.ts";
import type {
  EtcdReply,
  EtcdRequest,
  EtcdUnaryRequest,
  EtcdUnaryResponse,
  StoreRequest,
} from "./etcd-messages.ts";
import type { LeaderMonitor } from "./leader-monitor.ts";
import type { ConnectionEnd } from "./memory-connection.ts";
import type { MemoryLogins } from "./memory-logins.ts";
import type { RequestEffect } from "./rpc-faults.ts";

/**
 * The etcd server behind a client connection. Operations that involve other members return
 * promises.
 */
export interface EtcdBackend {
  /** The clock of the server's current process. */
  readonly clock: HostClock;
  readonly core: Etcd;
  readonly logins: MemoryLogins;
  /**
   * Whether leases can be renewed synchronously, which requires a single member and no active
   * faults.
   */
  readonly canRenewSync: boolean;
  /**
   * Resolves once a newly started member has reached a quorum. Undefined if it is already serving.
   */
  readonly untilServing?: Promise<void> | undefined;
  /** Detects the loss of the raft leader. Undefined for a single-member etcd. */
  readonly monitor?: LeaderMonitor | undefined;
  /** Returns the effect of the active faults on a request. */
  getFaultEffect(method: string): RequestEffect;
  /** Advances the state machine to the current time and runs `work` on it. */
  apply<T>(work: (core: Etcd) => T): T;
  execute(
    request: EtcdUnaryRequest & { readonly token?: string },
    context?: RequestContext,
  ): EtcdUnaryResponse | Promise<EtcdUnaryResponse>;
  /** Renews a lease and returns its TTL in seconds, or 0 if it has expired. */
  renew(lease: bigint, context?: RequestContext): number | Promise<number>;
  removeClient(client: EtcdClientConnection): void;
}

/** The server side of a client's connection to the simulated etcd. */
export class EtcdClientConnection {
  readonly #etcd: EtcdBackend;
  readonly #endpoint: ConnectionEnd;
  readonly #watches = new Map<number, WatchStream>();
  /**
   * The streams that require a leader, each with the function that unsubscribes it from the
   * monitor.
   */
  readonly #leaderSubscriptions = new Map<number, () => void>();
  /** The latest renewal on each keep-alive stream. etcd processes them one at a time. */
  readonly #renewals = new Map<number, Promise<unknown>>();

  /**
   * Abort controllers for the pending calls. Aborting a call prevents it from being proposed to
   * raft.
   */
  readonly #abortControllers = new Map<number, AbortController>();

  #hasKeepAlives = false;
  #isDraining = false;
  #isClosed = false;

  constructor(etcd: EtcdBackend, endpoint: ConnectionEnd) {
    this.#etcd = etcd;
    this.#endpoint = endpoint;
    endpoint.onMessage = (message) => this.#onRequest(message as EtcdRequest);
    endpoint.onSyncRequest = (request) => this.#tryRenewSync(request as EtcdRequest);
    endpoint.onClose = () => this.close();
  }

  /**
   * Begins a graceful shutdown: open streams continue, and new calls need another connection.
   * Returns true if the connection stays open, because it has streams.
   */
  drain(): boolean {
    this.#isDraining = true;
    if (this.#hasKeepAlives || this.#watches.size > 0) return this.#endpoint.peer !== "observer";
    this.close();
    return false;
  }

  close(): void {
    this.#isClosed = true;
    this.#endpoint.close();
    this.#etcd.removeClient(this);
    for (const stream of this.#watches.values()) stream.close();
    this.#watches.clear();
    for (const unsubscribe of this.#leaderSubscriptions.values()) unsubscribe();
    this.#leaderSubscriptions.clear();
    this.#renewals.clear();
    for (const controller of this.#abortControllers.values()) controller.abort();
    this.#abortControllers.clear();
  }

  #onRequest(request: EtcdRequest): unknown {
    const { untilServing } = this.#etcd;
    if (untilServing !== undefined) {
      // The wait also ends if the member is killed, and repeating it would then spin forever.
      return untilServing.then(() => {
        if (!this.#isClosed || this.#etcd.untilServing === undefined) this.#onRequest(request);
      });
    }
    if (request.method === "cancel") return this.#cancel(request.call);
    if (this.#isDraining && request.method !== "LeaseKeepAlive") {
      return this.#reply({ call: request.call, refused: drainingError });
    }
    const { delayMs, rejection } = this.#etcd.getFaultEffect(request.method);
    if (delayMs === 0) return this.#handleOrReject(request, rejection);
    return this.#etcd.clock.setTimer(delayMs, () => this.#handleOrReject(request, rejection));
  }

  #handleOrReject(
    request: Exclude<EtcdRequest, { method: "cancel" }>,
    rejection: RequestEffect["rejection"],
  ): unknown {
    if (rejection === undefined) return this.#handle(request);
    return this.#reply({ call: request.call, refused: rejection });
  }

  /**
   * Handles a request. Returns `nothingSettled` if the revision did not change, because then no
   * watcher needs to be woken.
   */
  #handle(request: Exclude<EtcdRequest, { method: "cancel" }>): unknown {
    const { revision } = this.#etcd.core;
    try {
      if (request.method === "LeaseKeepAlive") this.#keepAlive(request);
      else if (request.method === "Watch") this.#watch(request);
      else {
        const { call } = request;
        const answer = this.#etcd.execute(request, this.#context(call));
        if (answer instanceof Promise) {
          const finished = answer.finally(() => this.#abortControllers.delete(call));
          this.#replyLater(call, finished, (result) => ({ answer: result }));
        } else this.#reply({ call, answer });
      }
    } catch (error) {
      this.#reply({ call: request.call, refused: toWireError(error) });
    }
    // With several members, the response arrives asynchronously.
    const isUnchanged = this.#etcd.monitor === undefined && this.#etcd.core.revision === revision;
    return isUnchanged ? nothingSettled : undefined;
  }

  #keepAlive({ call, token, request: { lease } }: RequestOf<"LeaseKeepAlive">): void {
    const { core, logins } = this.#etcd;
    logins.authorize(core, token, ({ access }) => access.requireLogin())(core);
    this.#hasKeepAlives = true;
    const content = { kind: "keepAlive", lease } as const;
    if (this.#etcd.monitor !== undefined) {
      this.#requireLeader(call);
      const renewal = this.#renewNext(call, lease);
      this.#replyLater(call, renewal, (result) => ({ ttlSeconds: result }), content);
      return;
    }
    const ttlSeconds = this.#etcd.renew(lease);
    if (ttlSeconds instanceof Promise) {
      this.#replyLater(call, ttlSeconds, (result) => ({ ttlSeconds: result }), content);
    } else this.#endpoint.send({ call, ttlSeconds } satisfies EtcdReply, content);
  }

  /** Renews a lease once all earlier requests on its stream have been answered. */
  #renewNext(call: number, lease: bigint): Promise<number> {
    const context = this.#context(call);
    const renew = async () => this.#etcd.renew(lease, context);
    const previous = this.#renewals.get(call);
    const renewal = previous === undefined ? renew() : previous.then(renew);
    this.#renewals.set(call, renewal);
    return renewal;
  }

  /**
   * Arranges for a stream to fail when the member loses its leader. Throws `noLeader` if it has
   * none now.
   */
  #requireLeader(call: number): void {
    const { monitor } = this.#etcd;
    if (monitor === undefined || this.#leaderSubscriptions.has(call)) return;
    if (!monitor.hasLeader) throw new EtcdError("noLeader");
    const unsubscribe = monitor.onLost(() => {
      this.#reply({ call, refused: toWireError(new EtcdError("noLeader")) });
      this.#cancel(call);
    });
    this.#leaderSubscriptions.set(call, unsubscribe);
  }

  #replyLater<T>(
    call: number,
    answer: Promise<T>,
    body: (answer: T) => { answer: EtcdUnaryResponse } | { ttlSeconds: number },
    content?: ChunkContent,
  ): void {
    answer.then(
      (result) => this.#endpoint.send({ call, ...body(result) } satisfies EtcdReply, content),
      (error) => this.#reply({ call, refused: toWireError(error) }),
    );
  }

  /** The fast path for keep-alives, which make up most of etcd's traffic. */
  #tryRenewSync(request: EtcdRequest): EtcdReply | undefined {
    if (request.method !== "LeaseKeepAlive" || !this.#etcd.canRenewSync) return undefined;
    if (this.#etcd.core.auth.isEnabled) return undefined;
    this.#hasKeepAlives = true;
    const { call } = request;
    try {
      const ttlSeconds = this.#etcd.renew(request.request.lease);
      return ttlSeconds instanceof Promise ? undefined : { call, ttlSeconds };
    } catch (error) {
      return { call, refused: toWireError(error) };
    }
  }

  #watch({ call, token, request }: RequestOf<"Watch">): void {
    const { range, startRevision, requireLeader } = request;
    if (requireLeader === true) this.#requireLeader(call);
    const stream = this.#etcd.apply((core) =>
      core.openWatchStream({
        push: (response) => {
          const { canceled, cancelReason = "", compactRevision = 0, events } = response;
          if (compactRevision > 0) this.#reply({ call, refused: compactedError });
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
    const create = () => stream.create({ ...toCoreRange(range), startRevision });
    this.#etcd.apply(this.#etcd.logins.authorize(this.#etcd.core, token, create));
  }

  #cancel(call: number): unknown {
    this.#watches.get(call)?.close();
    this.#watches.delete(call);
    this.#leaderSubscriptions.get(call)?.();
    this.#leaderSubscriptions.delete(call);
    this.#renewals.delete(call);
    this.#abortControllers.get(call)?.abort();
    this.#abortControllers.delete(call);
    return nothingSettled;
  }

  /** Returns a call's cancellation context. A standalone etcd never waits, and needs none. */
  #context(call: number): RequestContext | undefined {
    if (this.#etcd.monitor === undefined) return undefined;
    const controller = this.#abortControllers.get(call) ?? new AbortController();
    this.#abortControllers.set(call, controller);
    return controller;
  }

  #reply(reply: EtcdReply): void {
    this.#endpoint.send(reply);
  }
}

/** Converts an EtcdError to the error that the client receives. Rethrows any other error. */
function toWireError(error: unknown) {
  if (!(error instanceof EtcdError)) throw error;
  return { code: error.code, text: error.message };
}

type RequestOf<M extends EtcdRequest["method"]> = Extract<EtcdRequest, { method: M }>;

const drainingError = {
  code: "UNAVAILABLE",
  text: "the connection is draining",
  notSent: true,
} as const;

const compactedError = {
  code: "OUT_OF_RANGE",
  text: "etcdserver: mvcc: required revision has been compacted",
} as const;

/** Executes a unary request on the state machine. With the default `leaseId`, etcd picks one. */
export function executeRequest(core: Etcd, unary: StoreRequest, leaseId = 0n): EtcdUnaryResponse {
  switch (unary.method) {
    case "Range":
      return toPortRange(core.range(toCoreRead(unary.request)));
    case "Txn":
      return toPortTxn(core.txn(toCoreTxn(unary.request)));
    case "DeleteRange": {
      const { revision, deleted } = core.deleteRange(toCoreRange(unary.request));
      return { revision, deleted };
    }
    case "LeaseGrant":
      core.access.requireLogin();
      return core.leaseGrant(leaseId, unary.request.ttlSeconds);
    case "LeaseRevoke":
      core.access.requireLogin();
      core.leaseRevoke(unary.request.lease);
      return {};
    case "LeaseTimeToLive":
      return toPortTimeToLive(core.leaseTimeToLive(unary.request.lease, true));
  }
}
