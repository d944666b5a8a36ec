import { createBroadcast } from "@leaderlab/lnd-node";

/** Callbacks for the client that is connected to a `ClientSlot`. */
export interface SlotHooks<Response> {
  /** Creates the error for a second client. */
  readonly createBusyError: () => Error;
  readonly onConnect?: () => void;
  /** Handles a response. If it throws, the stream ends. */
  readonly onResponse: (response: Response) => void;
  readonly onDisconnect: () => void;
}

/**
 * A bidirectional stream on which the node sends requests and a client responds. At most one client
 * can be connected.
 */
export class ClientSlot<Request> {
  readonly #requests = createBroadcast<Request>();
  #isConnected = false;

  get isConnected(): boolean {
    return this.#isConnected;
  }

  send(request: Request): void {
    this.#requests.publish(request);
  }

  /** Yields the requests for a client, until it ends its stream or the signal aborts. */
  async *serve<Response>(
    responses: AsyncIterable<Response>,
    signal: AbortSignal,
    hooks: SlotHooks<Response>,
  ): AsyncIterable<Request> {
    if (this.#isConnected) throw hooks.createBusyError();
    this.#isConnected = true;
    const requests = this.#requests.subscribe(signal);
    let isDisconnected = false;
    const reading = (async () => {
      for await (const response of responses) if (!isDisconnected) hooks.onResponse(response);
    })();
    reading.then(requests.stop, requests.stop);
    try {
      hooks.onConnect?.();
      yield* requests;
      if (!signal.aborted) await reading;
    } finally {
      isDisconnected = true;
      this.#isConnected = false;
      hooks.onDisconnect();
    }
  }
}
