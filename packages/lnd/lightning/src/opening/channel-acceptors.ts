import type { Clock } from "@leaderlab/clock";
import { type Broadcast, createBroadcast, Deferred } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";

/** An acceptor's response, or undefined if it timed out or disconnected. */
type AcceptorResponse = lnd.ChannelAcceptResponse | undefined;

/** A client of ChannelAcceptor. */
interface Acceptor {
  readonly requests: Broadcast<lnd.ChannelAcceptRequestInput>;
  /** The requests that are waiting for a response, by pending channel id. */
  readonly waiting: Map<string, Deferred<AcceptorResponse>>;
}

/**
 * The ChannelAcceptor clients, which approve incoming channels. Mirrors: lnd
 * chanacceptor.ChainedAcceptor, RPCAcceptor.
 */
export class ChannelAcceptors {
  readonly #acceptors = new Set<Acceptor>();
  readonly #clock: Clock;
  readonly #timeoutMs: number;

  constructor(clock: Clock, timeoutMs: number) {
    this.#clock = clock;
    this.#timeoutMs = timeoutMs;
  }

  /** The number of connected clients. */
  get count(): number {
    return this.#acceptors.size;
  }

  /** Serves a client until it disconnects or ends its stream. */
  async *serve(
    responses: AsyncIterable<lnd.ChannelAcceptResponse>,
    signal: AbortSignal,
  ): AsyncGenerator<lnd.ChannelAcceptRequestInput> {
    const acceptor: Acceptor = { requests: createBroadcast(), waiting: new Map() };
    const requests = acceptor.requests.subscribe(signal);
    const listen = async () => {
      for await (const response of responses) {
        acceptor.waiting.get(response.pending_chan_id.toString("hex"))?.resolve(response);
      }
    };
    const listening = listen();
    listening.then(requests.stop, requests.stop);
    this.#acceptors.add(acceptor);
    try {
      yield* requests;
      if (!signal.aborted) await listening;
    } finally {
      this.#acceptors.delete(acceptor);
      for (const response of acceptor.waiting.values()) response.resolve(undefined);
    }
  }

  /** Sends a request to each client in turn, and yields their responses. */
  async *query(
    pendingId: string,
    request: lnd.ChannelAcceptRequestInput,
  ): AsyncGenerator<AcceptorResponse> {
    for (const { requests, waiting } of this.#acceptors) {
      const response = new Deferred<AcceptorResponse>();
      const timer = this.#clock.setTimer(this.#timeoutMs, () => response.resolve(undefined));
      waiting.set(pendingId, response);
      requests.publish(request);
      yield await response.promise.finally(() => {
        timer.cancel();
        waiting.delete(pendingId);
      });
    }
  }
}
