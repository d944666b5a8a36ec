import { nothingSettled } from "@leaderlab/clock";
import type { CallbackKeepAlive, StreamListener } from "@leaderlab/election";
import type { ChunkContent } from "../../faults/toxic.ts";
import { callFailures, type EtcdCalls, type RunningCall, refusalError } from "./etcd-calls.ts";
import type { EtcdReply, EtcdRequest } from "./etcd-messages.ts";
import type { ChannelCall, ConnectionFailure, WaitingCall } from "./memory-channel.ts";
import type { ConnectionEnd } from "./memory-connection.ts";

/** What a stream sends and receives. */
export interface EtcdStreamParts<T> {
  /** The request, which may be sent several times: nothing modifies messages in transit. */
  readonly request: EtcdRequest;
  /** What the network may know of it. */
  readonly content?: ChunkContent;
  /** The stream's message in a reply. */
  readonly read: (reply: EtcdReply) => T | undefined;
  readonly listener: StreamListener<T>;
}

/** A stream to the simulated etcd. What is sent before there is a connection is sent once when there is one. */
export class EtcdStream<T> implements CallbackKeepAlive, RunningCall, ChannelCall {
  readonly #calls: EtcdCalls;
  readonly #parts: EtcdStreamParts<T>;
  readonly #waiting: WaitingCall | undefined;
  #endpoint: ConnectionEnd | undefined;
  #isEarly = false;
  #isOver = false;

  constructor(calls: EtcdCalls, parts: EtcdStreamParts<T>) {
    this.#calls = calls;
    this.#parts = parts;
    this.#waiting = calls.channel.connect(this);
  }

  send(): unknown {
    const { request, content } = this.#parts;
    if (this.#endpoint === undefined) {
      this.#isEarly = true;
      return nothingSettled;
    }
    const reply = content?.kind === "keepAlive" ? this.#endpoint.ask(request) : undefined;
    if (reply !== undefined) return this.reply(reply as EtcdReply);
    this.#endpoint.send(request, content);
    return nothingSettled;
  }

  close(): void {
    if (this.#isOver) return;
    this.#end();
    this.#endpoint?.send({
      call: this.#parts.request.call,
      method: "cancel",
    } satisfies EtcdRequest);
  }

  onOpen(endpoint: ConnectionEnd): unknown {
    this.#endpoint = endpoint;
    this.#calls.running.set(this.#parts.request.call, this);
    return this.#isEarly ? this.send() : nothingSettled;
  }

  onFailure(failure: ConnectionFailure): unknown {
    if (failure !== "closed") return this.fail(callFailures[failure]);
    // The stream may be opening, and then its listener does not have it yet.
    return queueMicrotask(() => this.fail(callFailures.closed));
  }

  reply(reply: EtcdReply): unknown {
    if ("refused" in reply) {
      // An error of a watch is a message on an open stream, which we then leave.
      this.close();
      return this.#parts.listener.onEnd(refusalError(reply.refused));
    }
    const message = this.#parts.read(reply);
    return message === undefined ? nothingSettled : this.#parts.listener.onMessage(message);
  }

  fail(error: unknown): unknown {
    if (this.#isOver) return nothingSettled;
    this.#end();
    return this.#parts.listener.onEnd(error);
  }

  #end(): void {
    this.#isOver = true;
    this.#waiting?.cancel();
    this.#calls.running.delete(this.#parts.request.call);
  }
}
