import assert from "node:assert/strict";
import { test } from "node:test";
import { flowContract } from "./flow-contract.ts";
import { listFlows } from "./list-flows.ts";
import type { FlowAdapter } from "./model/adapter.ts";
import { createCheckedUser } from "./model/operations.ts";

const user = { deposit: () => "lnbcrt1", withdraw() {}, balance: () => 0 };
const adapter: FlowAdapter = { start() {}, kill() {}, createUser: () => user };
const listSwept = (mode: string, own = {}) =>
  listFlows(own, mode).flatMap(({ name, isSwept }) => (isSwept ? name : []));

/** Runs every case, and returns the errors and the number of skipped cases. */
async function runAll(subject: unknown) {
  const [errors, skips] = [[] as string[], [] as string[]];
  const { cases, stop } = flowContract();
  for (const { run } of cases) {
    const context = { skip: (reason: string) => skips.push(reason) };
    await run(subject as FlowAdapter, context).catch(({ message }) => errors.push(message));
  }
  await stop();
  assert.equal(errors.length + skips.length, cases.length);
  return errors;
}

test("there is a flow for each account and amount, with a foreign invoice and with the app's own", () => {
  const names = flowContract().cases.map(({ name }) => name);
  const amounts = ["", " of the whole balance", " of a tiny amount", " without an amount"];
  for (const amount of amounts) {
    for (const operation of ["withdrawal", "transfer"]) {
      for (const account of ["", " from an empty account"])
        assert.ok(names.includes(operation + amount + account), operation + amount + account);
    }
    assert.ok(names.includes(`deposit${amount} to a funded account`), amount);
  }
});

test("the flows that are swept come last, and SWEEP chooses them", () => {
  const run = () => {};
  const own = { always: { run, sweep: true }, nightly: { run }, never: { run, sweep: false } };
  assert.deepEqual(listSwept("", own), [
    "withdrawal",
    "deposit",
    "on-chain deposit",
    "on-chain withdrawal",
    "trade",
    "canceled trade",
    "always",
  ]);
  assert.equal(listFlows(own, "").at(-1)?.name, "always");
  assert.deepEqual(listSwept("all", own).slice(-2), ["always", "nightly"]);
  assert.deepEqual(listSwept("none", own), []);
  assert.throws(() => listSwept("1"), /SWEEP must be all or none/);
});

test("a flow of one's own needs a run function", () => {
  const flows = { mine: {} as never };
  assert.throws(() => flowContract({ flows }), /the flow "mine".*run/);
});

test("a case takes one argument, so that Jest passes it no callback", () => {
  assert.ok(flowContract().cases.every(({ run }) => run.length === 1));
});

for (const name of ["start", "kill", "createUser"]) {
  test(`an adapter without ${name} fails one case, and the others are skipped`, async () => {
    const [error, ...more] = await runAll({ ...adapter, [name]: undefined });
    assert.match(error ?? "", new RegExp(`^The adapter has no function ${name}\\.`));
    assert.deepEqual(more, []);
  });
}

test("without a context that can skip, a wrong adapter fails every case", async () => {
  for (const { run } of flowContract().cases)
    await assert.rejects(run(undefined as never), /no function start/);
});

const badSettings: readonly [object, RegExp][] = [
  [{ feeSats: "10" }, /settings.feeSats must be a number/],
  [{ feeSats: Number.NaN }, /settings.feeSats must be a number/],
  [{ skip: "deposit" }, /settings.skip must be an array of strings/],
  [{ skip: ["deposti"] }, /there is no flow "deposti". Did you mean "deposit"/],
  [{ knownFailures: "crash" }, /settings.knownFailures must be an array/],
  [{ knownFailures: ["deposit"] }, /"deposit" is a whole flow/],
  [{ sweep: { patience: "soon" } }, /settings.sweep.patience/],
  [{ confirmations: 0 }, /from 1 to 99. Its sender can take an unconfirmed deposit back/],
  [{ confirmations: "3" }, /settings.confirmations must be a whole number/],
  [{ sweep: { stall: -1 } }, /settings.sweep.stall/],
];
for (const [settings, message] of badSettings) {
  test(`the settings ${JSON.stringify(settings)} are refused`, async () => {
    const errors = await runAll({ ...adapter, settings });
    assert.equal(errors.length, 1);
    assert.match(errors[0] ?? "", message);
  });
}

test("an error names the user's function that is missing, or returns the wrong type", async () => {
  const create = (fields: object) =>
    createCheckedUser({ ...adapter, createUser: () => ({ ...user, ...fields }) }).then(
      ({ requests }) => requests,
    );
  await assert.rejects(create({ withdraw: undefined }), /user without the function withdraw/);
  const wrong = await create({ deposit: () => ({ id: 1 }), balance: () => "5" });
  await assert.rejects(wrong.deposit(1), /deposit returned \{"id":1\}. Return the invoice/);
  await assert.rejects(wrong.balance(), /balance returned "5". Return a number/);
  const unsure = await create({ balance: () => Number.NaN });
  await assert.rejects(unsure.balance(), /balance returned NaN/);
});
