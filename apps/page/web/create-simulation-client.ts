import { SimulationClient } from "../src/worker/simulation-client.ts";

/** Creates a client that runs the simulation in a Web Worker. */
export function createSimulationClient(): SimulationClient {
  return new SimulationClient({
    startWorker(onMessage, onLoadError) {
      const worker = new Worker(new URL("simulation.js", document.baseURI), { type: "module" });
      worker.addEventListener("message", ({ data }) => onMessage(data));
      worker.addEventListener("error", onLoadError);
      return worker;
    },
    setTimer(delayMs, callback) {
      const timeout = AbortSignal.timeout(delayMs);
      timeout.addEventListener("abort", callback);
      return () => timeout.removeEventListener("abort", callback);
    },
  });
}
