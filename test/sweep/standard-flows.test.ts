// Runs the examples of the failover guide on the sample wallet, as it is and with one mistake each.
import assert from "node:assert/strict";
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, test } from "node:test";
import { TestProcess } from "../harness/child-process.ts";
import { assertShown } from "../harness/guide-output.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";
import { root } from "../tidy/source-files.ts";

type Edit = readonly [from: string | RegExp, to: string];

const read = (path: string) => readFileSync(join(root, path), "utf8");
const outcomeLine = /const \{ status, fee_msat \} = .*/;

/** Copies the examples as the guide does, edits them, and runs one of them. */
async function runExample(args: readonly string[], edits: Record<string, Edit> = {}) {
  using folder = temporaryFolder();
  mkdirSync(join(folder.path, "node_modules"));
  symlinkSync(root, join(folder.path, "node_modules/leaderlab"));
  for (const name of ["flows.test.mjs", "adapter.mjs", "wallet.mjs", "wallet.test.js"]) {
    const [text, edit] = [read(`examples/develop/${name}`), edits[name]];
    const edited = edit ? text.replace(...edit) : text;
    assert.equal(edited !== text, edit !== undefined, `${name} has no ${edit?.[0]}`);
    writeFileSync(join(folder.path, name.replace(/\.js$/, ".mjs")), edited);
  }
  const command = [process.execPath, "--test-reporter=spec", ...args] as const;
  await using example = new TestProcess(command, { cwd: folder.path });
  const { code } = await example.ended;
  return { code, output: example.output };
}

function runFlow(flow: string, edits?: Record<string, Edit>) {
  return runExample([`--test-name-pattern=^${flow}$`, "flows.test.mjs"], edits);
}

const guide = read("docs/guides/failover.md");
const flowTable = /\| flow \|.*?\n\n/s.exec(guide)?.[0] ?? "";
const flows = [...flowTable.matchAll(/`(.+?)`/g)].map(([, name = ""]) => name);

describe("the standard flows", { concurrency: 2 }, () => {
  test("are all in the guide, and can each be left out", async () => {
    const skip: Edit = ["skip: []", `skip: ${JSON.stringify(flows)}`];
    const { code, output } = await runExample(["flows.test.mjs"], { "adapter.mjs": skip });
    assert.equal(code, 0, output);
    assert.match(output, /pass 0\n.*skipped 11\n/s);
  });

  for (const flow of flows) {
    test(`pass on the sample wallet: ${flow}`, async () => {
      const { code, output } = await runFlow(flow);
      const [summary = ""] = /^.*: Your app survived .* other faults, .*/m.exec(output) ?? [];
      assert.ok(code === 0 && summary !== "", output);
      assert.doesNotMatch(output, /not turned on|Late/);
      if (flow === "withdrawal") assertShown("failover.md", summary);
    });
  }

  test("skip the retry of an app whose first attempt does not fail", async () => {
    const retry: Edit = [
      "await finishWithdrawal(hash))",
      "await send(invoice).then(() => finishWithdrawal(hash)))",
    ];
    const { code, output } = await runFlow("retry after a failure", { "wallet.mjs": retry });
    assert.deepEqual([code, /# the app retries by itself/.test(output)], [0, true], output);
  });

  const mistakes: readonly [name: string, flow: string, only: string, Edit, verdict: RegExp][] = [
    [
      "forgets its withdrawals in a crash",
      "withdrawal",
      "crash",
      ["void finishWithdrawal(hash, true)", ""],
      /tried 4 of 4 faults, and 3 went wrong.*"crash in-flight".*At startup/s,
    ],
    [
      "forgets its deposits in a crash",
      "deposit",
      "crash unpaid",
      [/^for \(const hash in db.deposits\).*/m, ""],
      /arrived before your app was back.*the users lose money/s,
    ],
    [
      "refunds after its timeout",
      "withdrawal",
      "stall",
      [outcomeLine, outcomeLine.exec(guide)?.[0] ?? ""],
      /stayed in flight for 3 s.*the app loses money.*A timeout is not a failure/s,
    ],
    [
      "credits the amount that it asked for",
      "overpaid deposit",
      "kill",
      ["Number(amt_paid_msat)", "10_000_000"],
      /without any fault: the users lose money: the users have 10000 \+ 0 sat, and the node gained 15000/,
    ],
    [
      "pays its own invoice twice",
      "own invoice twice",
      "kill",
      [/if \(db.withdrawals\[hash\]\) throw.*/, ""],
      /debited twice: 4000 sat/,
    ],
  ];
  for (const [name, flow, only, mistake, verdict] of mistakes) {
    test(`catch a wallet that ${name}`, async () => {
      const options: Edit = ['stall: "3s"', `stall: "3s", patience: "3s", only: "${only}"`];
      const { code, output } = await runFlow(flow, {
        "wallet.mjs": mistake,
        "adapter.mjs": options,
      });
      assert.match(output, verdict);
      assert.equal(code, 1);
    });
  }
});

test("the sweep fails as the guide shows if the wallet trusts its payment call", async () => {
  const edit: Edit = [outcomeLine, outcomeLine.exec(guide)?.[0] ?? ""];
  const { code, output } = await runExample(["wallet.test.mjs"], { "wallet.mjs": edit });
  for (const start of ["Your app did not", "lnd:", "App saw", "Usual fix", "To replay"])
    assertShown("failover.md", new RegExp(`${start}.*`).exec(output)?.[0] ?? "");
  assert.equal(code, 1);
});
