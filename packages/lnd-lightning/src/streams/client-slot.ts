import { createBroadcast } from "@leaderlab/lnd-node";

/** Callbacks for the client that occupies a `ClientSlot`. */
export interface SlotHooks<Response> {
  /** Creates the error for a second client. */
  readonly createBusyError: () => Error;
  readonly onJoin?: () => void;
  /** Handles a response. If it throws, the stream ends. */
  readonly onResponse: (response: Response) => void;
  readonly onLeave: () => void;
}

/**
 * A bidirectional stream on which the node sends requests, and that at most one client may hold.
 */
export class ClientSlot<Request> {
  readonly #requests = createBroadcast<Request>();
  #isTaken = false;

  get isTaken(): boolean {
    return this.#isTaken;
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
    if (this.#isTaken) throw hooks.createBusyError();
    this.#isTaken = true;
    const requests = this.#requests.subscribe(signal);
    let hasLeft = false;
    const reading = (async () => {
      for await (const response of responses) if (!hasLeft) hooks.onResponse(response);
    })();
    reading.then(requests.stop, requests.stop);
    try {
      hooks.onJoin?.();
      yield* requests;
      if (!signal.aborted) await reading;
    } finally {
      hasLeft = true;
      this.#isTaken = false;
      hooks.onLeave();
    }
  }
}
