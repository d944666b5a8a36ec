import type { Clock } from "@leaderlab/clock";
import { createRpcClient, type RpcClient } from "@leaderlab/rpc/client";
import { type Ask, grpcCaller, type Outcome } from "../caller.ts";
import type { Lateness } from "./lateness.ts";
import type { Member } from "./member-cluster.ts";

/** A call's outcome and timing. */
export interface Ending {
  readonly outcome: Outcome;
  /** The call's duration. */
  readonly tookMs: number;
  /** The end time, on the cluster's clock. */
  readonly endedAt: number;
  /** How much of the duration may be scheduling delay on a busy machine. */
  readonly lateMs: number;
}

export interface CallOptions {
  /** Sends the `hasleader` metadata, so that the call fails if the member has no leader. */
  readonly needsLeader?: boolean;
  /** The call's timeout. */
  readonly limitMs?: number;
  /** The auth token to send. */
  readonly token?: string;
}

/** The default timeout, which exceeds all of etcd's own timeouts. */
const longestCallMs = 20_000;

/** One client for each member, without retries. */
export class MemberClients implements Disposable {
  readonly #clock: Clock;
  readonly #lateness: Lateness;
  readonly #current = new Map<Member, RpcClient>();
  readonly #all: RpcClient[] = [];

  constructor(clock: Clock, lateness: Lateness) {
    this.#clock = clock;
    this.#lateness = lateness;
  }

  async ask(member: Member, ask: Ask, options: CallOptions = {}): Promise<Ending> {
    const { needsLeader = false, limitMs = longestCallMs } = options;
    const client = this.of(member);
    const stop = new AbortController();
    const limit = this.#clock.setTimer(limitMs, () => stop.abort());
    const startedAt = this.#clock.now();
    const outcome = await grpcCaller(needsLeader ? requiringLeader(client) : client)(ask, {
      signal: stop.signal,
      token: options.token,
    });
    limit.cancel();
    if (isConnectionLost(outcome) && this.#current.get(member) === client) this.forget(member);
    const endedAt = this.#clock.now();
    const lateMs = this.#lateness.since(startedAt);
    return { outcome, tookMs: endedAt - startedAt, endedAt, lateMs };
  }

  of(member: Member): RpcClient {
    const known = this.#current.get(member);
    if (known !== undefined) return known;
    const client = createRpcClient(new URL(member.endpoint).host);
    this.#current.set(member, client);
    this.#all.push(client);
    return client;
  }

  [Symbol.dispose](): void {
    for (const client of this.#all) client.close();
  }

  /**
   * Drops the member's client, so that the next call reconnects without waiting for the backoff.
   */
  forget(member: Member): void {
    this.#current.delete(member);
  }
}

/** Whether the error came from the client library instead of the member. */
const isConnectionLost = (outcome: Outcome) =>
  "refusal" in outcome &&
  outcome.refusal.code === "UNAVAILABLE" &&
  !outcome.refusal.text.startsWith("etcdserver:");

/** Wraps a client so that members without a leader reject its calls. */
export function requiringLeader(client: RpcClient): RpcClient {
  const metadata = { hasleader: "true" };
  return {
    unary: (method, request, settings) => client.unary(method, request, { ...settings, metadata }),
    serverStream: (method, request, settings) =>
      client.serverStream(method, request, { ...settings, metadata }),
    bidi: (method, settings) => client.bidi(method, { ...settings, metadata }),
    close: () => client.close(),
  };
}
