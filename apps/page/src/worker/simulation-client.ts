import type {
  FromWorker,
  SimulationRequest,
  SimulationResponses,
  ToWorker,
} from "./worker-messages.ts";

type RequestKind = SimulationRequest["ask"];
type RequestBody<Kind extends RequestKind> = Omit<Extract<SimulationRequest, { ask: Kind }>, "ask">;

/** The browser facilities that `SimulationClient` needs. */
export interface SimulationClientDeps {
  startWorker(onMessage: (message: FromWorker) => void, onLoadError: () => void): WorkerHandle;
  /** Calls back after a delay. Returns a function that cancels the timer. */
  setTimer(delayMs: number, callback: () => void): () => void;
}

/** A running simulation worker. */
export interface WorkerHandle {
  postMessage(message: ToWorker): void;
  terminate(): void;
}

interface PendingRequest {
  readonly message: ToWorker;
  /** Undefined if nobody is waiting for the response. */
  caller?: { resolve(response: never): void; reject(error: Error): void } | undefined;
}

/**
 * How long the worker may spend on a request that evaluates the user's probe. A busy loop in a
 * probe blocks the worker, and only terminating the worker stops it.
 */
const probeTimeoutMs = 60_000;

/** Sends requests to the simulation worker, which it starts on first use. */
export class SimulationClient {
  readonly #deps: SimulationClientDeps;
  #worker: WorkerHandle | undefined;
  /** Requests without a response, oldest first. The worker handles them in this order. */
  readonly #pending: PendingRequest[] = [];
  /** The recordings sent so far, which a restarted worker needs again. */
  readonly #recordings = new Map<string, ToWorker>();
  #cancelTimeout: (() => void) | undefined;
  #lastId = 0;
  #isReady = false;

  constructor(deps: SimulationClientDeps) {
    this.#deps = deps;
  }

  /** Whether the worker has been started and has loaded its code. */
  get status(): "unused" | "loading" | "ready" {
    if (this.#worker === undefined) return "unused";
    return this.#isReady ? "ready" : "loading";
  }

  /** Sends a request and resolves to its response. Rejects with a message for the user. */
  request<Kind extends RequestKind>(
    kind: Kind,
    body: RequestBody<Kind>,
  ): Promise<SimulationResponses[Kind]> {
    const message = { ...body, ask: kind, id: ++this.#lastId } as unknown as ToWorker;
    return new Promise((resolve, reject) => {
      this.#send({ message, caller: { resolve, reject } });
      if (message.ask === "recording") this.#recordings.set(message.name, message);
    });
  }

  /** Abandons all pending requests. Their promises never settle, so late responses do no harm. */
  dropResponses(): void {
    for (const request of this.#pending) request.caller = undefined;
  }

  #send(request: PendingRequest): void {
    const worker = this.#worker ?? this.#startWorker();
    worker.postMessage(request.message);
    if (this.#pending.push(request) === 1) this.#restartTimeout();
  }

  #startWorker(): WorkerHandle {
    const worker = this.#deps.startWorker(
      (response) => this.#onResponse(response),
      () => {
        const error = new Error("The simulation did not load. Reload the page.");
        for (const { caller } of this.#stopWorker()) caller?.reject(error);
      },
    );
    this.#worker = worker;
    // The worker responds to the ping once it has loaded, so loading time never counts towards
    // `probeTimeoutMs`.
    this.#send({ message: { ask: "ping", id: 0 } });
    for (const message of this.#recordings.values()) this.#send({ message });
    return worker;
  }

  /** Terminates the worker and returns the requests that are still pending. */
  #stopWorker(): PendingRequest[] {
    this.#cancelTimeout?.();
    this.#worker?.terminate();
    this.#worker = undefined;
    this.#isReady = false;
    return this.#pending.splice(0);
  }

  #onResponse(response: FromWorker): void {
    if (response.id !== this.#pending[0]?.message.id) return;
    this.#isReady = true;
    const caller = this.#pending.shift()?.caller;
    this.#restartTimeout();
    if ("error" in response) caller?.reject(new Error(response.error));
    else caller?.resolve(response.answer as never);
  }

  #restartTimeout(): void {
    this.#cancelTimeout?.();
    const kind = this.#pending[0]?.message.ask;
    if (!["reviewCluster", "clusterRun", "lessonRun", "probe"].includes(kind ?? "")) return;
    this.#cancelTimeout = this.#deps.setTimer(probeTimeoutMs, () => {
      const [timedOutRequest, ...queuedRequests] = this.#stopWorker();
      const advice = "Check the probe for an endless loop, and try again.";
      timedOutRequest?.caller?.reject(
        new Error(`The simulation did not finish within a minute. ${advice}`),
      );
      for (const request of queuedRequests) if (request.caller !== undefined) this.#send(request);
    });
  }
}
