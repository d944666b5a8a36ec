import assert from "node:assert/strict";
import { test } from "node:test";
import { exampleForm } from "../your-cluster/cluster-link.ts";
import { SimulationClient } from "./simulation-client.ts";
import type { FromWorker, ToWorker } from "./worker-messages.ts";

class FakeWorker {
  readonly received: ToWorker[] = [];
  readonly onMessage: (message: FromWorker) => void;
  readonly failToLoad: () => void;
  isTerminated = false;
  #answered = 0;

  constructor(onMessage: (message: FromWorker) => void, failToLoad: () => void) {
    this.onMessage = onMessage;
    this.failToLoad = failToLoad;
  }

  postMessage(message: ToWorker): void {
    this.received.push(message);
  }

  terminate(): void {
    this.isTerminated = true;
  }

  answer(count: number): void {
    for (const { id } of this.received.slice(this.#answered, this.#answered + count)) {
      this.onMessage({ id, answer: undefined });
    }
    this.#answered += count;
  }
}

function createClient() {
  const workers: FakeWorker[] = [];
  const timers = new Set<() => void>();
  const client = new SimulationClient({
    startWorker(onMessage, onLoadError) {
      const worker = new FakeWorker(onMessage, onLoadError);
      workers.push(worker);
      return worker;
    },
    setTimer(_delayMs, callback) {
      timers.add(callback);
      return () => timers.delete(callback);
    },
  });
  const expireTimers = () => {
    for (const callback of [...timers]) callback();
  };
  return { client, workers, timers, expireTimers };
}

test("a probe that hangs the worker fails its request, and the next one gets a new worker", async () => {
  const { client, workers, expireTimers } = createClient();
  void client.request("recording", { name: "a", text: "" });
  const stuck = client.request("reviewCluster", { form: exampleForm });
  const next = client.request("timelinePart", { from: 0 });
  workers[0]?.answer(2);
  expireTimers();
  await assert.rejects(stuck, /did not finish within a minute/);
  assert.equal(workers[0]?.isTerminated, true);
  assert.deepEqual(
    workers[1]?.received.map(({ ask }) => ask),
    ["ping", "recording", "timelinePart"],
  );
  workers[1]?.answer(3);
  await next;
});

test("the worker is restarted even if the page has abandoned the hanging request", () => {
  const { client, workers, expireTimers } = createClient();
  void client.request("reviewCluster", { form: exampleForm });
  workers[0]?.answer(1);
  client.dropResponses();
  expireTimers();
  assert.deepEqual([workers[0]?.isTerminated, client.status], [true, "unused"]);
});

test("only time spent on a request with a probe counts towards the timeout", () => {
  const { client, workers, timers } = createClient();
  void client.request("extend", { untilMs: 1 });
  void client.request("reviewCluster", { form: exampleForm });
  const timerCounts = [timers.size];
  for (let step = 0; step < 3; step++) {
    workers[0]?.answer(1);
    timerCounts.push(timers.size);
  }
  assert.deepEqual(timerCounts, [0, 0, 1, 0]);
});

test("a worker that fails to load rejects its requests", async () => {
  const { client, workers } = createClient();
  const request = client.request("extend", { untilMs: 1 });
  workers[0]?.failToLoad();
  await assert.rejects(request, /did not load/);
});
