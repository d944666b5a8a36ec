import { nothingSettled, type Timer } from "@leaderlab/clock";
import { callFailures, type EtcdCalls, type RunningCall, toClientError } from "./etcd-calls.ts";
import type { EtcdReply, EtcdRequest, EtcdUnaryResponse } from "./etcd-messages.ts";
import type { ChannelCall, ConnectionFailure, WaitingCall } from "./memory-channel.ts";
import type { ConnectionEnd, NetworkHost } from "./memory-connection.ts";

export interface UnaryCallOptions {
  readonly request: EtcdRequest;
  readonly host: NetworkHost;
  /** Infinity means that only the signal ends the wait. */
  readonly timeoutMs: number;
  readonly signal: AbortSignal | undefined;
}

/** One unary request to the simulated etcd, with a timeout. */
export class EtcdUnaryCall implements RunningCall, ChannelCall {
  /** The response. Rejects with an EtcdClientError or the signal's reason. */
  readonly response: Promise<EtcdUnaryResponse>;
  readonly #calls: EtcdCalls;
  readonly #request: EtcdRequest;
  readonly #signal: AbortSignal | undefined;
  readonly #timer: Timer | undefined;
  readonly #waitingCall: WaitingCall | undefined;
  readonly #onAbort = () => void this.#abandon(this.#signal?.reason);
  #endpoint: ConnectionEnd | undefined;
  #resolve: (response: EtcdUnaryResponse) => void = () => {};
  #reject: (error: unknown) => void = () => {};

  constructor(calls: EtcdCalls, { request, host, timeoutMs, signal }: UnaryCallOptions) {
    this.#calls = calls;
    this.#request = request;
    this.#signal = signal;
    this.response = new Promise((resolve, reject) => {
      this.#resolve = resolve;
      this.#reject = reject;
    });
    const onTimeout = () => this.#abandon(callFailures.deadlineExceeded);
    if (Number.isFinite(timeoutMs)) this.#timer = host.clock.setTimer(timeoutMs, onTimeout);
    signal?.addEventListener("abort", this.#onAbort);
    this.#waitingCall = calls.channel.connect(this);
  }

  onOpen(endpoint: ConnectionEnd): unknown {
    this.#calls.running.set(this.#request.call, this);
    this.#endpoint = endpoint;
    endpoint.send(this.#request);
    return nothingSettled;
  }

  onFailure(failure: ConnectionFailure): unknown {
    return this.fail(callFailures[failure]);
  }

  reply(reply: EtcdReply): unknown {
    if ("refused" in reply) return this.fail(toClientError(reply.refused));
    if (!("answer" in reply)) return nothingSettled;
    this.#cleanUp();
    return this.#resolve(reply.answer);
  }

  fail(error: unknown): unknown {
    this.#cleanUp();
    return this.#reject(error);
  }

  /** Fails the call and cancels it at the server, so that a write still waiting for a leader is dropped. */
  #abandon(error: unknown): unknown {
    const { call, method } = this.#request;
    if (method !== "Range") this.#endpoint?.send({ call, method: "cancel" } satisfies EtcdRequest);
    return this.fail(error);
  }

  #cleanUp(): void {
    this.#timer?.cancel();
    this.#waitingCall?.cancel();
    this.#calls.running.delete(this.#request.call);
    this.#signal?.removeEventListener("abort", this.#onAbort);
  }
}
