import type { Clock } from "@leaderlab/clock";
import type { MethodDefinition, MethodTypes } from "@leaderlab/proto";
import type { CreateInterceptor } from "../routing/interceptor.ts";
import type { CallRecord } from "./call-record.ts";
import { RecordedCall } from "./recorded-call.ts";
import { redactSecrets, type SecretFields } from "./redact-secrets.ts";

/** A log of recent calls with their requests and responses, oldest first. */
export interface RequestHistory {
  /**
   * Returns the retained calls, optionally filtered by method definition or by a name such as
   * `Put`.
   */
  calls<T extends MethodTypes>(method: MethodDefinition<T>): readonly CallRecord<T>[];
  calls(method?: string): readonly CallRecord[];
  /** The number of calls evicted because of the limits. */
  readonly dropped: number;
  /** Clears the history. Open calls continue to be recorded from their next message. */
  clear(): void;
}

/** Size limits for a request history. */
export interface HistoryLimits {
  /**
   * The maximum number of messages. The oldest is evicted first, and a finished call is evicted
   * with its last message. Default: 10,000.
   */
  readonly maxMessages?: number;
  /** The approximate maximum size of all keys, values and strings. Default: 16 MiB. */
  readonly maxBytes?: number;
}

export interface HistoryOptions {
  readonly clock: Clock;
  /** `false` disables the history, so that it adds no overhead to calls. */
  readonly limits: HistoryLimits | false | undefined;
  /** The names of fields to redact, such as passwords. */
  readonly secrets: SecretFields;
}

/** A history, together with the interceptors that record it. */
export interface HistoryRecorder extends RequestHistory {
  /** Install these as the router's outermost interceptors, so that they see what clients see. */
  readonly interceptors: readonly CreateInterceptor[];
}

interface Entry {
  readonly call: RecordedCall;
  readonly bytes: number;
}

/** Creates an empty history. If it is disabled, `calls` throws. */
export function createRequestHistory(options: HistoryOptions): HistoryRecorder {
  const { limits = {} } = options;
  if (limits === false) return noHistory;
  const { maxMessages = 10_000, maxBytes = 16 * 1024 * 1024 } = limits;
  return new BoundedHistory(options, { maxMessages, maxBytes });
}

const noHistory: HistoryRecorder = {
  interceptors: [],
  dropped: 0,
  clear() {},
  calls() {
    throw new Error("history: the server was started with { history: false }");
  },
};

class BoundedHistory implements HistoryRecorder {
  readonly #clock: Clock;
  readonly #secrets: SecretFields;
  readonly #limits: Required<HistoryLimits>;
  readonly #calls = new Set<RecordedCall>();
  /** A queue with one entry per retained message. The oldest is at index `#headIndex`. */
  #entries: (Entry | undefined)[] = [];
  #headIndex = 0;
  #bytes = 0;
  #seq = 0;
  #dropped = 0;

  constructor({ clock, secrets }: HistoryOptions, limits: Required<HistoryLimits>) {
    this.#clock = clock;
    this.#secrets = secrets;
    this.#limits = limits;
  }

  get interceptors(): readonly CreateInterceptor[] {
    return [this.#interceptor];
  }

  get dropped(): number {
    return this.#dropped;
  }

  calls<T extends MethodTypes>(method?: MethodDefinition<T> | string): readonly CallRecord<T>[] {
    const nameOrPath = typeof method === "string" ? method : method?.path;
    return [...this.#calls]
      .filter(
        (call) =>
          nameOrPath === undefined || [call.method.name, call.method.path].includes(nameOrPath),
      )
      .map((recordedCall) => recordedCall.record<T>());
  }

  clear(): void {
    for (const entry of this.#entries) entry?.call.evictOldest();
    for (const call of this.#calls) if (call.isFinished) this.#calls.delete(call);
    this.#entries = [];
    this.#headIndex = 0;
    this.#bytes = 0;
  }

  readonly #interceptor: CreateInterceptor = (call) => {
    const now = () => this.#clock.unixNow();
    const recordedCall = new RecordedCall(++this.#seq, call, now());
    this.#calls.add(recordedCall);
    const recorder = (direction: "request" | "response") => (message: unknown) => {
      const redacted = redactSecrets(message as object, this.#secrets);
      this.#retain(recordedCall, recordedCall.add(direction, redacted, now()));
      return "pass" as const;
    };
    return {
      request: recorder("request"),
      response: recorder("response"),
      end: (error) => {
        recordedCall.end(now(), error);
        this.#evictIfEmpty(recordedCall);
      },
    };
  };

  #retain(call: RecordedCall, bytes: number): void {
    this.#entries.push({ call, bytes });
    this.#bytes += bytes;
    const { maxMessages, maxBytes } = this.#limits;
    while (this.#entries.length - this.#headIndex > maxMessages || this.#bytes > maxBytes) {
      const oldest = this.#entries[this.#headIndex];
      if (oldest === undefined) break;
      this.#entries[this.#headIndex] = undefined;
      this.#headIndex += 1;
      this.#bytes -= oldest.bytes;
      oldest.call.evictOldest();
      this.#evictIfEmpty(oldest.call);
    }
    if (this.#headIndex <= maxMessages) return;
    this.#entries = this.#entries.slice(this.#headIndex);
    this.#headIndex = 0;
  }

  /** Evicts a finished call that has no messages left. */
  #evictIfEmpty(call: RecordedCall): void {
    if (!call.isFinished || !call.isEmpty) return;
    if (this.#calls.delete(call)) this.#dropped += 1;
  }
}
