import "./node-globals.ts";
import type { FromWorker, ToWorker } from "../src/simulation/worker-messages.ts";

/**
 * The simulation on its own thread, so that the page stays smooth. It is loaded after Node's globals are set: a bundle
 * in parts would run its modules before.
 */
const started = import("../src/simulation/simulation.ts").then(
  ({ Simulation }) => new Simulation(),
);
let last: Promise<void> = Promise.resolve();

addEventListener("message", ({ data }: MessageEvent<ToWorker>) => {
  last = last.then(() => answer(data));
});

async function answer({ id, ...request }: ToWorker): Promise<void> {
  let reply: FromWorker;
  try {
    reply = { id, answer: await (await started).answer(request) };
  } catch (error) {
    reply = { id, error: (error as Error).message };
  }
  postMessage(reply);
}
