import { type Clock, nothingSettled, type Timer } from "@leaderlab/clock";
import type {
  CallbackKeepAlive,
  EtcdClient,
  KeepAlive,
  KeepAliveEnd,
  KeepAliveListener,
  LeaseId,
  StreamListener,
} from "./etcd-client.ts";
import type { LeaseDeadline } from "./lease-deadline.ts";
import { openKeepAlive } from "./open-keep-alive.ts";

/** Requests are sent on ticks, counted from the opening of a stream. Mirrors: etcd clientv3 sendKeepAliveLoop. */
const tickMs = 500;

/**
 * How early a keep-alive may be sent. Go's ticks each fire a fraction of a millisecond late, which
 * offsets the response latency, so a 90 s TTL gives a keep-alive every 30.04 s instead of every
 * 30.5 s. The ticks here are exact, so they need this tolerance to keep the same pace.
 */
const tickToleranceMs = 50;

/** How long to wait before a broken stream is reopened. Mirrors: etcd clientv3 retryConnWait. */
const reconnectDelayMs = 500;

/** How often the deadline is checked. Mirrors: etcd clientv3 deadlineLoop. */
const deadlineTickMs = 1000;

export interface LeaseKeeperOptions {
  readonly client: EtcdClient;
  readonly clock: Clock;
  readonly lease: LeaseId;
  /**
   * How long to wait for the first response. After that, the timeout is the TTL in the latest
   * response.
   */
  readonly firstAnswerTimeoutMs: number;
  /** Is told about each request and response. It has no influence on the keeper's timing. */
  readonly leaseDeadline: LeaseDeadline;
}

/**
 * Keeps one lease alive, with the same timing as Go's client. The first request is sent immediately. The next is sent at
 * the first tick at least TTL/3 after the response. Until a response arrives, the request is resent on every tick:
 *
 *     TTL 5 s     0.0          0.5  1.0  1.5  2.0          2.5 …
 *                 send reply                  send reply
 *                      └── due 1.67 s later ──┘ rounded up to a tick
 *
 * A broken stream is reopened after 500 ms, whatever the error. The keeper gives up once a full TTL passes without a
 * response, which it checks once a second. This also bounds the number of pending requests and streams.
 *
 * Mirrors: etcd clientv3 lease.go. Deviates: one stream per lease, where Go's client shares one among its leases.
 */
export class LeaseKeeper implements StreamListener<KeepAlive> {
  /** Resolves, never rejects, when the lease is no longer kept alive. */
  readonly ended: Promise<KeepAliveEnd>;
  readonly #options: LeaseKeeperOptions;
  readonly #clock: Clock;
  readonly #trace: KeepAliveListener | undefined;
  readonly #startedMs: number;
  #deadlineMs: number;
  readonly #deadlineTimer: Timer;
  /** The open stream, or undefined while waiting to reconnect. */
  #stream: CallbackKeepAlive | undefined;
  /** When the stream was opened. Ticks are counted from this time. */
  #openedMs = 0;
  /** The last tick at which a keep-alive was sent, and the next one. */
  #sentTick = 0;
  #nextTick = 0;
  #nextDueMs: number;
  /** Fires at the next tick, or when it is time to reopen the stream. */
  readonly #timer: Timer;
  /**
   * True during a send. A synchronous response then skips resetting the timer, because the sender
   * resets it afterwards.
   */
  #isSending = true;
  #endReason: KeepAliveEnd | undefined;
  #lastError: unknown;
  #resolveEnded: (end: KeepAliveEnd) => void = () => {};

  constructor(options: LeaseKeeperOptions) {
    const { clock } = options;
    this.#options = options;
    this.#clock = clock;
    this.#trace = options.client.traceSession?.(options.lease);
    this.#trace?.onStart(options.firstAnswerTimeoutMs);
    this.#startedMs = clock.now();
    this.#nextDueMs = this.#startedMs;
    this.#deadlineMs = this.#startedMs + options.firstAnswerTimeoutMs;
    const check = () => this.#checkDeadline();
    this.#deadlineTimer = clock.setTimer(this.#delayToDeadlineMs(), check);
    this.ended = new Promise((resolve) => {
      this.#resolveEnded = resolve;
    });
    this.#open();
    this.#timer = clock.setTimer(this.#delayToTickMs(), () => this.#onTimer());
    this.#isSending = false;
    if (this.#endReason !== undefined) this.#timer.cancel();
  }

  /** The time after which the keeper gives up unless another response arrives. */
  get deadlineMs(): number {
    return this.#deadlineMs;
  }

  /** The most recent stream error, or undefined if there was none. */
  get lastError(): unknown {
    return this.#lastError;
  }

  /** Stops sending keep-alives and closes the stream, without revoking the lease. */
  stop(): void {
    this.#finish("stopped");
  }

  /** Handles a keep-alive response. */
  onMessage({ ttlSeconds }: KeepAlive): unknown {
    const { leaseDeadline } = this.#options;
    if (ttlSeconds <= 0) {
      leaseDeadline.expire();
      return this.#finish("expired");
    }
    const ttlMs = ttlSeconds * 1000;
    leaseDeadline.onResponse(ttlMs);
    this.#trace?.onResponse(ttlMs);
    const nowMs = this.#clock.now();
    this.#nextDueMs = nowMs + ttlMs / 3;
    const isDeadlineEarlier = nowMs + ttlMs < this.#deadlineMs;
    this.#deadlineMs = nowMs + ttlMs;
    // The timeout for the first response may be longer than the TTL.
    if (isDeadlineEarlier) this.#deadlineTimer.reset(this.#delayToDeadlineMs());
    if (!this.#isSending) this.#timer.reset(this.#delayToTickMs());
    return nothingSettled;
  }

  /** Handles the end of the stream by scheduling a reconnect. */
  onEnd(error: unknown): unknown {
    if (error !== undefined) this.#lastError = error;
    this.#stream = undefined;
    this.#options.leaseDeadline.clearRequests();
    this.#timer.reset(reconnectDelayMs);
    return nothingSettled;
  }

  #onTimer(): unknown {
    this.#isSending = true;
    const outcome = this.#stream === undefined ? this.#open() : this.#sendAtTick(this.#stream);
    this.#isSending = false;
    if (this.#endReason === undefined) this.#timer.reset(this.#delayToTickMs());
    return outcome;
  }

  #sendAtTick(stream: CallbackKeepAlive): unknown {
    this.#sentTick = this.#nextTick;
    return this.#send(stream);
  }

  #send(stream: CallbackKeepAlive): unknown {
    const { leaseDeadline } = this.#options;
    if (stream.isOpen === false) leaseDeadline.clearRequests();
    leaseDeadline.onRequest();
    this.#trace?.onRequest();
    return stream.send();
  }

  /** Opens a stream, and sends at once when a keep-alive is due. */
  #open(): unknown {
    const { client, lease } = this.#options;
    this.#openedMs = this.#clock.now();
    this.#stream = openKeepAlive(client, lease, this);
    const isDue = this.#nextDueMs - tickToleranceMs <= this.#openedMs;
    this.#sentTick = isDue ? 0 : -1;
    return isDue ? this.#send(this.#stream) : nothingSettled;
  }

  /** Returns the delay until the next tick at which a keep-alive is due. Idle ticks are skipped. */
  #delayToTickMs(): number {
    const dueTick = Math.ceil((this.#nextDueMs - tickToleranceMs - this.#openedMs) / tickMs);
    this.#nextTick = Math.max(this.#sentTick + 1, dueTick);
    return this.#openedMs + this.#nextTick * tickMs - this.#clock.now();
  }

  /** Returns the delay until the first once-a-second check at or after the deadline. */
  #delayToDeadlineMs(): number {
    const ticks = Math.ceil((this.#deadlineMs - this.#startedMs) / deadlineTickMs);
    return this.#startedMs + ticks * deadlineTickMs - this.#clock.now();
  }

  #checkDeadline(): unknown {
    if (this.#deadlineMs <= this.#clock.now()) return this.#finish("unanswered");
    this.#deadlineTimer.reset(this.#delayToDeadlineMs());
    return nothingSettled;
  }

  #finish(end: KeepAliveEnd): void {
    if (this.#endReason !== undefined) return;
    this.#endReason = end;
    this.#trace?.onEnd(end);
    this.#deadlineTimer.cancel();
    this.#timer?.cancel();
    this.#stream?.close();
    this.#resolveEnded(end);
  }
}
