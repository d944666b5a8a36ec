// What the standard flows print when they fail, and when they print it.
import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { accept, type Edit, runFlows, startExample, sweepWith } from "./copy-example.ts";

const only = (fault: string) => sweepWith(`patience: "4s", only: "${fault}"`);
const count = (output: string, text: string) => output.split(text).length - 1;

describe("the standard flows", () => {
  test("say that a flow has failed before the sweeps begin", async () => {
    await using started = startExample(
      ["--test-name-pattern=^(withdrawal|withdrawal of a tiny amount)$", "flows.test.mjs"],
      { wallet: [["Number(decoded.num_msat)", "1000 * decoded.num_satoshis"]] },
    );
    await started.example.line(/sweep 1\//);
    assert.match(started.example.output, /tiny amount: failed: the app loses 0.999 sat/);
  });

  test("name the step that has failed, what was expected, the app's calls and a fix", async () => {
    const { code, output } = await runFlows("withdrawal", {
      wallet: [
        [
          "  if (msat === 0 ||",
          '  if (msat === 3e6) throw new Error("not paid");\n  if (msat === 0 ||',
        ],
      ],
    });
    assert.match(
      output,
      /a step failed: the first user withdraws 3000 sat to another node.*: not paid\n +Steps: +1\..*Expected: .*App calls: .*DecodePayReq.*Usual fix: .*"withdrawal: STEP_FAILED withdraw"/s,
    );
    assert.equal(code, 1);
  });

  test("print the summary of a pass once, after the outcome of each fault", async () => {
    const { code, output } = await runFlows("deposit", {
      adapter: [sweepWith('patience: "1m", only: "kill unpaid"')],
    });
    assert.match(output, /sweep 1\/1: kill unpaid\n.*deposit: +passed\n.*Your app survived/s);
    assert.deepEqual([code, count(output, "survived")], [0, 1], output);
  });

  test("name the balance that only a restart has repaired, and claim no survival", async () => {
    const stopsWatching: Edit = [
      "await retry(() => readFinalInvoice(hash));",
      "await retry(() => readFinalInvoice(hash).catch((e) => (e.code ? new Promise(() => {}) : Promise.reject(e))));",
    ];
    const { code, output } = await runFlows("deposit", {
      wallet: [stopsWatching],
      adapter: [only("kill lost:LookupInvoice:SETTLED")],
    });
    assert.match(
      output,
      /App saw: .*the first user has 0 sat, expected 10000.*kept running.*Usual fix: .*until it answers/s,
    );
    assert.deepEqual([code, count(output, "survived")], [1, 0], output);
  });

  test("name the balance that the last audit finds wrong, and claim no survival", async () => {
    // During a sweep, only the oldest and the latest of the earlier runs are checked again.
    const changesAnEarlierRun: Edit[] = [
      ["const user = randomUUID();", "const [user, number] = [randomUUID(), ++userCount];"],
      ["let app;", "let app; let userCount = 0;"],
      ["skip: []", 'skip: ["other payments"]'],
      [
        '(await post("/balance", { user })).sats',
        '(await post("/balance", { user })).sats + (number === 11 && userCount >= 14 ? 7 : 0)',
      ],
    ];
    const { code, output } = await runFlows("deposit", {
      adapter: [only("kill unpaid"), ...changesAnEarlierRun],
    });
    assert.match(
      output,
      /changed later: the second user has 7 sat, expected 0, as at the end of "deposit"/,
    );
    assert.deepEqual([code, count(output, "survived")], [1, 0], output);
  });

  test("say at once that an uncaught error has failed the run, and claim no survival", async () => {
    const throwsOnce = `log(line) {
      console.log(line);
      if (line.includes("sweep 1/")) setImmediate(() => { throw new Error("a stray error"); });
    }`;
    const { code, output } = await runFlows("deposit", {
      adapter: [only("kill unpaid"), sweepWith(throwsOnce)],
    });
    assert.match(output, /uncaught error: a stray error.*✖ deposit .*Error: a stray error/s);
    assert.deepEqual([code, count(output, "survived")], [1, 0], output);
  });

  test("fail a sweep that a known failure has stopped early", async () => {
    const { code, output } = await runFlows("withdrawal", {
      wallet: [
        [
          /const \{ status, fee_msat \} = .*/,
          'const { status, fee_msat } = await send(invoice).catch(() => ({ status: "FAILED" }));',
        ],
      ],
      adapter: [only("in-flight"), sweepWith("keepGoing: false"), accept("kill in-flight")],
    });
    assert.match(output, /the first user has 10000 sat, expected 6994.5/);
    assert.match(output, /did not try 6 of its faults/);
    assert.equal(code, 1, output);
  });
});
