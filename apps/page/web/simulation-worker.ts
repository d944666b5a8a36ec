import pLimit from "p-limit";
import "./node-globals.ts";
import "./zod-config.ts";
import type { FromWorker, ToWorker } from "../src/worker/worker-messages.ts";

// Every failed call in a run creates errors, and the page only ever shows an error's message.
Error.stackTraceLimit = 0;

/**
 * The simulation runs in a worker, so that the page stays responsive. It is imported dynamically,
 * because with code splitting a static import would run before Node's globals are shimmed.
 */
const simulationPromise = import("../src/worker/simulation.ts").then(
  ({ Simulation }) => new Simulation(),
);
const queue = pLimit(1);

addEventListener("message", ({ data }: MessageEvent<ToWorker>) => {
  void queue(() => respond(data));
});

async function respond({ id, ...request }: ToWorker): Promise<void> {
  let reply: FromWorker;
  try {
    reply = { id, answer: await (await simulationPromise).handle(request) };
  } catch (error) {
    reply = { id, error: (error as Error).message };
  }
  postMessage(reply);
}
