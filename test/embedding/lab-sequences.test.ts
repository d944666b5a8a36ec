import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { dirname } from "node:path";
import { describe, test } from "node:test";
import { settle } from "@leaderlab/clock";
import { getSeeds } from "@leaderlab/clock/testing";
import { type Lab, LabError, type LabOptions } from "@leaderlab/lab-core";
import * as fc from "fast-check";
import { type HurriedLab, startHurriedLab } from "../harness/hurried-lab.ts";
import { addInvoice } from "../harness/lab-app.ts";
import { arbitraryCall, type Call, trackChanges } from "./lab-commands.ts";
import { layouts } from "./lab-layouts.ts";

/** The errors that explain a refusal. Anything else is a bug. */
const isRefusal = (error: Error) =>
  error.name === "PaymentError" ||
  (error instanceof LabError && /^(Counterparty|NodeState|Fault|Time)Error$/.test(error.name));
/**
 * A wait that ran into its timeout must name an obstacle with its remedy, or a node that is slow for
 * a reason, and would have recovered by itself.
 */
const timeouts = /(after \d+ s|within \d+ s|has not finished)(?!.*( it\)|backs off|\(latency\)))/;

interface Outcome {
  readonly call: Call;
  readonly error?: Error;
}

/** The calls that overlap, because none of them has been awaited yet. */
interface Model {
  readonly pending: Promise<Outcome>[];
  readonly listChanges: () => readonly string[];
}

const attempt = (call: Call, lab: Lab): Promise<Outcome> =>
  call.run(lab).then(
    () => ({ call }),
    (error) => ({ call, error }),
  );

async function awaitPending({ pending }: Model): Promise<readonly Outcome[]> {
  const outcomes = await Promise.all(pending.splice(0));
  for (const { call, error } of outcomes) {
    if (error === undefined || (isRefusal(error) && !timeouts.test(error.message))) continue;
    assert.fail(`${call.text} rejected with ${error.name}: ${error.message}`);
  }
  return outcomes;
}

class CallCommand implements fc.AsyncCommand<Model, HurriedLab> {
  readonly #call: Call;
  readonly #isAwaited: boolean;

  constructor(call: Call, isAwaited: boolean) {
    this.#call = call;
    this.#isAwaited = isAwaited;
  }

  check = () => true;
  toString = () => `${this.#isAwaited ? "await" : "void"} ${this.#call.text}`;

  async run(model: Model, lab: HurriedLab): Promise<void> {
    if (this.#call.runsAlone) await this.#verify(model, lab);
    model.pending.push(attempt(this.#call, lab));
    if (this.#isAwaited || this.#call.runsAlone) await this.#verify(model, lab);
  }

  async #verify(model: Model, lab: HurriedLab): Promise<void> {
    const outcomes = await awaitPending(model);
    lab.slowDown();
    const resolved = outcomes.filter(({ error }) => error === undefined).map(({ call }) => call);
    const unexplained = model
      .listChanges()
      .filter((change) => !resolved.some(({ effects }) => effects?.test(change)));
    const errors = outcomes.map(({ error }) => error?.message).join(" / ");
    assert.deepEqual(unexplained, [], `a rejected call caused ${unexplained}: ${errors}`);
    if (outcomes.length === 1) await resolved[0]?.verify?.(lab);
  }
}

/** Plays commands, stops the lab while the last ones may be pending, and calls it some more. */
async function play(
  options: LabOptions,
  commands: Iterable<fc.AsyncCommand<Model, HurriedLab>>,
  lateCalls: readonly Call[],
): Promise<void> {
  await using lab = await startHurriedLab(options);
  // Without an election, the proxy resets its connections whenever another node becomes active.
  assert.ok(await addInvoice(options.election === false ? lab.node("lnd") : lab, 1));
  const folder = dirname(lab.status().envPath);
  const model = { pending: [], listChanges: trackChanges(lab) };
  await fc.asyncModelRun(() => ({ model, real: lab }), commands);
  const stopped = lab.stop();
  const callLate = () => lateCalls.map((call) => attempt(call, lab));
  await Promise.all([
    stopped,
    awaitPending({ ...model, pending: [...model.pending, ...callLate()] }),
  ]);
  const eventCount = lab.timeline.events.length;
  await awaitPending({ ...model, pending: callLate() });
  assert.deepEqual(lab.timeline.events.slice(eventCount), []);
  assert.deepEqual(
    lab.status().nodes.filter(({ state }) => state !== null),
    [],
  );
  assert.ok(!existsSync(folder), `${folder} is left`);
}

// The labs mostly wait, so they share the process. An unhandled rejection fails the run.
describe("every sequence of calls ends", { concurrency: 6 }, () => {
  for (const seed of getSeeds(layouts.length)) {
    const options = layouts.at((seed - 1) % layouts.length) ?? {};
    test(`in ${JSON.stringify(options)}, with LEADERLAB_SEED=${seed}`, {
      timeout: 600_000,
    }, async () => {
      const call = arbitraryCall(options);
      const isAwaited = fc.integer({ min: 1, max: 10 }).map((roll) => roll <= 6);
      const command = fc.tuple(call, isAwaited).map((args) => new CallCommand(...args));
      const commands = fc.commands([command], { maxCommands: 24, size: "max" });
      const property = fc.property(
        fc.noBias(commands),
        fc.noBias(fc.array(call, { minLength: 4, maxLength: 4 })),
        (sequence, lateCalls) => play(options, sequence, lateCalls),
      );
      await fc.assert(property, {
        seed,
        numRuns: 1,
        endOnFailure: true,
      });
    });
  }
});

test("the stopped labs hold no port, connection or timer", async () => {
  const listHeld = () =>
    process.getActiveResourcesInfo().filter((type) => /^(TCP|Timeout)/.test(type));
  // Node takes a few turns to release the handle of a socket that has been destroyed.
  for (let turn = 0; turn < 100 && listHeld().length > 0; turn++) await settle();
  assert.deepEqual(listHeld(), []);
});
