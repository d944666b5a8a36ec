import { nothingSettled } from "@leaderlab/clock";
import type { ChunkContent } from "@leaderlab/cluster-faults";
import type { CallbackKeepAlive, StreamListener } from "@leaderlab/election-core";
import { callFailures, type EtcdCalls, type RunningCall, toClientError } from "./etcd-calls.ts";
import type { EtcdReply, EtcdRequest } from "./etcd-messages.ts";
import type { ChannelCall, ConnectionFailure, WaitingCall } from "./memory-channel.ts";
import type { ConnectionEnd } from "./memory-connection.ts";

export interface EtcdStreamOptions<T> {
  /**
   * The request. It can safely be sent repeatedly, since messages are never modified in transit.
   */
  readonly request: EtcdRequest;
  /** The decoded content that toxics can inspect. */
  readonly content?: ChunkContent;
  /** Extracts the stream's message from a reply. */
  readonly read: (reply: EtcdReply) => T | undefined;
  readonly listener: StreamListener<T>;
}

/**
 * A stream to the simulated etcd. Sends made before the connection opens are coalesced into one.
 */
export class EtcdStream<T> implements CallbackKeepAlive, RunningCall, ChannelCall {
  readonly #calls: EtcdCalls;
  readonly #options: EtcdStreamOptions<T>;
  readonly #waitingCall: WaitingCall | undefined;
  #endpoint: ConnectionEnd | undefined;
  #hasPendingSend = false;
  #isClosed = false;

  constructor(calls: EtcdCalls, options: EtcdStreamOptions<T>) {
    this.#calls = calls;
    this.#options = options;
    this.#waitingCall = calls.channel.connect(this);
  }

  get isOpen(): boolean {
    return this.#endpoint !== undefined;
  }

  send(): unknown {
    const { request, content } = this.#options;
    if (this.#endpoint === undefined) {
      this.#hasPendingSend = true;
      return nothingSettled;
    }
    const reply = content?.kind === "keepAlive" ? this.#endpoint.trySendSync(request) : undefined;
    if (reply !== undefined) return this.reply(reply as EtcdReply);
    this.#endpoint.send(request, content);
    return nothingSettled;
  }

  close(): void {
    if (this.#isClosed) return;
    this.#cleanUp();
    this.#endpoint?.send({
      call: this.#options.request.call,
      method: "cancel",
    } satisfies EtcdRequest);
  }

  onOpen(endpoint: ConnectionEnd): unknown {
    this.#endpoint = endpoint;
    this.#calls.running.set(this.#options.request.call, this);
    return this.#hasPendingSend ? this.send() : nothingSettled;
  }

  onFailure(failure: ConnectionFailure): unknown {
    if (failure !== "closed") return this.fail(callFailures[failure]);
    // Defer the failure. This may run inside the constructor, before the listener has a reference
    // to the stream.
    return queueMicrotask(() => this.fail(callFailures.closed));
  }

  reply(reply: EtcdReply): unknown {
    if ("refused" in reply) {
      // etcd reports a watch error as a message on the open stream, so the client has to close it.
      this.close();
      return this.#options.listener.onEnd(toClientError(reply.refused));
    }
    const message = this.#options.read(reply);
    return message === undefined ? nothingSettled : this.#options.listener.onMessage(message);
  }

  fail(error: unknown): unknown {
    if (this.#isClosed) return nothingSettled;
    this.#cleanUp();
    return this.#options.listener.onEnd(error);
  }

  #cleanUp(): void {
    this.#isClosed = true;
    this.#waitingCall?.cancel();
    this.#calls.running.delete(this.#options.request.call);
  }
}
