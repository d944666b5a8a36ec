import type { MethodTypes } from "@leaderlab/proto";
import type { Call } from "../routing/handler.ts";
import type { RpcError } from "../routing/status.ts";
import type { CallRecord, RecordedMessage } from "./call-record.ts";
import { copyByteFields } from "./copy-bytes.ts";

interface StoredMessage {
  readonly direction: "request" | "response";
  readonly time: number;
  readonly message: object;
}

/** A call that is being recorded. It does not keep the `Call`, which holds on to its socket. */
export class RecordedCall {
  readonly method: Call["method"];
  readonly #transport: Call["transport"];
  readonly #seq: number;
  readonly #time: number;
  readonly #peer: string;
  readonly #messages: StoredMessage[] = [];
  #droppedMessages = 0;
  #endTime: number | undefined;
  #error: CallRecord["error"];

  constructor(seq: number, call: Call, time: number) {
    this.#seq = seq;
    this.#time = time;
    this.method = call.method;
    this.#transport = call.transport;
    this.#peer = call.peer;
  }

  get isFinished(): boolean {
    return this.#endTime !== undefined;
  }

  get isEmpty(): boolean {
    return this.#messages.length === 0;
  }

  /** Stores a message and returns its approximate size. */
  add(direction: StoredMessage["direction"], message: object, time: number): number {
    this.#messages.push({ direction, time, message: copyByteFields(message) });
    return estimateSize(message);
  }

  evictOldest(): void {
    this.#messages.shift();
    this.#droppedMessages += 1;
  }

  end(time: number, error: RpcError | undefined): void {
    this.#endTime = time;
    if (error !== undefined) this.#error = { code: error.code, text: error.message };
  }

  /** Returns a snapshot of the call. */
  record<T extends MethodTypes>(): CallRecord<T> {
    const { method } = this;
    const messages = this.#messages.map((recorded) => this.#decodeMessage<T>(recorded));
    const first = (direction: "request" | "response") =>
      messages.find((message) => message.direction === direction)?.message;
    return {
      seq: this.#seq,
      time: this.#time,
      endTime: this.#endTime,
      method: method.name,
      path: method.path,
      transport: this.#transport,
      peer: this.#peer,
      request: this.#droppedMessages === 0 ? first("request") : undefined,
      response: this.#droppedMessages === 0 ? first("response") : undefined,
      error: this.#error,
      messages,
      droppedMessages: this.#droppedMessages,
    };
  }

  /**
   * Round-trips a response through its codec, so that it has the default values a client would see.
   */
  #decodeMessage<T extends MethodTypes>({
    direction,
    time,
    message,
  }: StoredMessage): RecordedMessage<T> {
    if (direction === "request") return { direction, time, message };
    const { encodeResponse, decodeResponse } = this.method;
    return { direction, time, message: decodeResponse(encodeResponse(message)) };
  }
}

/** The estimated overhead of a field, in addition to its content. */
const fieldBytes = 16;

function estimateSize(value: unknown): number {
  if (typeof value === "string") return value.length;
  if (value instanceof Uint8Array) return value.length;
  if (typeof value !== "object" || value === null) return 0;
  let bytes = 0;
  for (const part of Object.values(value)) bytes += fieldBytes + estimateSize(part);
  return bytes;
}
