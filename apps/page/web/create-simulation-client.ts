import { SimulationClient } from "../src/worker/simulation-client.ts";

/** Creates a client that runs the simulation in a Web Worker. `baseUrl` is any URL in the site's folder. */
export function createSimulationClient(baseUrl: string): SimulationClient {
  return new SimulationClient({
    startWorker(onMessage, onLoadError) {
      const worker = new Worker(new URL("simulation.js", baseUrl), { type: "module" });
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
