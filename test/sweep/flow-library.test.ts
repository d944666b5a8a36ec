// The standard flows as a library: a user's own flows, a broken setup, and the latest release's files.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, test } from "node:test";
import { releasedFolder } from "../compatibility/released-examples.ts";
import { root } from "../tidy/source-files.ts";
import {
  accept,
  type Edit,
  pause,
  runExample,
  runFlows,
  startExample,
  sweepWith,
} from "./copy-example.ts";

const guide = readFileSync(join(root, "docs/guides/standard-flows.md"), "utf8");
const count = (output: string, text: string) => output.split(text).length - 1;
const roundsFeeDown: Edit = ["Number(fee_msat)", "1000 * Math.floor(fee_msat / 1000)"];
const oneFault = sweepWith('patience: "4s", only: "stop in-flight"');

describe("the standard flows", { concurrency: 2 }, () => {
  const ownFlow: Edit = [
    "const { cases, stop } = flowContract();",
    /^const \{ cases, stop \} = flowContract\(\{.*?^\}\);/ms.exec(guide)?.[0] ?? "",
  ];

  test("run and sweep the guide's own flow", async () => {
    const options = { flows: [ownFlow], adapter: [oneFault] };
    const { code, output } = await runFlows("two withdrawals in a row", options);
    assert.match(output, /two withdrawals in a row: Your app survived 1 failover/);
    assert.equal(code, 0, output);
  });

  test("check the balances after a user's own flow", async () => {
    const options = { flows: [ownFlow], adapter: [oneFault], wallet: [roundsFeeDown] };
    const { code, output } = await runFlows("two withdrawals in a row", options);
    assert.match(output, /knownFailures: "two withdrawals in a row: APP_LOSES 1"/);
    assert.equal(code, 1, output);
  });

  test("sweep a flow whose rounding is wrong, and still fail it", async () => {
    const options = { adapter: [oneFault], wallet: [roundsFeeDown] };
    const { code, output } = await runFlows("withdrawal", options);
    assert.match(output, /failed without faults: the app loses 0.5 sat.*sweep 1\/1.*passed/s);
    assert.deepEqual([code, count(output, "survived")], [1, 0], output);
  });

  test("keep the lab after an accepted failure, and sweep its flow", async () => {
    const printsLab: Edit = ["  app = spawn(", '  console.log("lab", lab.apiUrl);\n  app = spawn('];
    const { code, output } = await runFlows("withdrawal|same invoice twice|transfer|deposit", {
      wallet: [roundsFeeDown],
      adapter: [printsLab, accept("APP_LOSES 0.5"), sweepWith('only: "stop"')],
    });
    assert.match(output, /withdrawal: Your app survived.*# known failure: APP_LOSES 0.5/s);
    assert.deepEqual([code, new Set(output.match(/^lab .*/gm)).size], [0, 1], output);
  });

  test("sweep a flow whose request ends with an accepted error", async () => {
    const { code, output } = await runFlows("withdrawal", {
      wallet: [["  return {};\n}", '  throw new Error("Paid, with a remark.");\n}']],
      adapter: [oneFault, accept("Paid, with a remark.")],
    });
    assert.deepEqual([code, /withdrawal: Your app survived/.test(output)], [0, true], output);
  });

  test("let no question about the app's health use up a point", async () => {
    const listPayments = 'lnd("/v1/payments")';
    const { code, output } = await runFlows("withdrawal", {
      wallet: [
        [
          "function balance({ user }) {",
          `async function balance({ user }) { await ${listPayments};`,
        ],
        [
          'if (payment.status === "SUCCEEDED") return payment;',
          `await ${pause(300)};
          if (await ${listPayments}.then(() => true, () => false)) return payment;`,
        ],
      ],
      adapter: [sweepWith('patience: "4s", only: "kill lost:ListPayments"')],
    });
    assert.deepEqual([code, /the app loses 3005.5 sat/.test(output)], [1, true], output);
  });

  test("accept a fee on deposits, as a setting or as a known failure", async () => {
    const keepsTen: Edit = ["Number(amt_msat)", "amt_msat - 10_000"];
    for (const [flow, setting] of [
      ["deposits while the app is down", ["feeSats: 0", "feeSats: 20"]],
      ["restart", accept("restart: USERS_LOSE 10")],
    ] as const) {
      const { code, output } = await runFlows(flow, { wallet: [keepsTen], adapter: [setting] });
      assert.equal(code, 0, output);
    }
  });

  test("kill an app whose start hangs, once the test runner gives up", async () => {
    await using started = startExample(["--test-name-pattern=^transfer$", "flows.test.mjs"], {
      flows: [["test(name, ", "test(name, { signal: adapter.giveUp.signal }, "]],
      adapter: [
        ["let app;", "let app;\nexport const giveUp = new AbortController();"],
        ["  url = String", "  giveUp.abort();\n  await new Promise(() => {});\n  url = String"],
      ],
    });
    // The wallet shares the example's standard error, so this also waits for the wallet's exit.
    const { code } = await started.example.ended;
    assert.deepEqual([code, started.listTemporaryFiles()], [1, []]);
  });

  test("say which lnd version an app needs whose payment call lnd has removed", async () => {
    const options = {
      wallet: [['lnd("/v2/router/send"', 'lnd("/v1/channels/transactions"'] as Edit],
      adapter: [oneFault, ["30_000", "2000"] as Edit],
    };
    const { code, output } = await runFlows("withdrawal", options);
    assert.match(
      output,
      /Set lndVersion in settings.lab.\n.*SendPaymentSync.*lndVersion: "0.20.8"/,
    );
    assert.equal(code, 1, output);
  });

  test("report an app that does not start once, and skip the other flows", async () => {
    const { code, output } = await runExample(["flows.test.mjs"], {
      wallet: [["const routes =", "process.exit(1);\nconst routes ="]],
    });
    assert.match(output, /The app could not be set up: The app exited while it was starting/);
    assert.deepEqual([code, /ℹ pass 0\nℹ fail 1\n/.test(output)], [1, true], output);
  });

  test("still run as the files that users copied from the latest release", async () => {
    const readReleased = (name: string): Edit[] => {
      const text = readFileSync(join(root, releasedFolder, "develop", name), "utf8");
      return [[/^.*$/s, `${text}\n`]];
    };
    const { code, output } = await runExample(["flows.test.mjs"], {
      flows: readReleased("flows.test.mjs"),
      adapter: [...readReleased("adapter.mjs"), sweepWith('patience: "1m"')],
      wallet: readReleased("wallet.mjs"),
    });
    assert.match(output, /withdrawal: Your app survived 13 failovers and 13 other faults/);
    assert.deepEqual([code, /^Flows: \d+ passed, 0 failed/m.test(output)], [0, true], output);
  });
});
