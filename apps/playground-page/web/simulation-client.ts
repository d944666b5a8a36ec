import type {
  FromWorker,
  SimulationAnswers,
  SimulationRequest,
} from "../src/simulation/worker-messages.ts";

type Asked<A extends SimulationRequest["ask"]> = Omit<
  Extract<SimulationRequest, { readonly ask: A }>,
  "ask"
>;

/** The page's side of the simulation. */
export class SimulationClient {
  #worker: Worker | undefined;
  readonly #waiting = new Map<
    number,
    { readonly resolve: (answer: never) => void; readonly reject: (error: Error) => void }
  >();
  #id = 0;
  #isReady = false;

  /** Whether the other thread has been started, and has loaded its code. */
  get status(): "unused" | "loading" | "ready" {
    if (this.#worker === undefined) return "unused";
    return this.#isReady ? "ready" : "loading";
  }

  /** Starts the other thread when it is needed: a saved page has none. */
  #start(): Worker {
    const worker = new Worker(new URL("simulation.js", document.baseURI), { type: "module" });
    worker.addEventListener("message", ({ data }: MessageEvent<FromWorker>) => {
      this.#isReady = true;
      const asked = this.#waiting.get(data.id);
      this.#waiting.delete(data.id);
      if ("error" in data) asked?.reject(new Error(data.error));
      else asked?.resolve(data.answer as never);
    });
    worker.addEventListener("error", () => {
      this.#worker = undefined;
      for (const { reject } of this.#waiting.values()) {
        reject(new Error("The simulation did not load. Reload the page."));
      }
      this.#waiting.clear();
    });
    worker.postMessage({ ask: "ping", id: 0 });
    return worker;
  }

  /** Forgets the requests that are still open: their promises never settle, so a late answer changes nothing. */
  dropAnswers(): void {
    this.#waiting.clear();
  }

  /** Asks, and resolves with the answer. Rejects with an Error for people. */
  ask<A extends SimulationRequest["ask"]>(ask: A, what: Asked<A>): Promise<SimulationAnswers[A]> {
    const id = ++this.#id;
    return new Promise((resolve, reject) => {
      this.#waiting.set(id, { resolve, reject });
      this.#worker ??= this.#start();
      this.#worker.postMessage({ ...what, ask, id });
    });
  }
}
