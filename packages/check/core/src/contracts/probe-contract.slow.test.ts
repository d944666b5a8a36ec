import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { outcomeOf } from "@leaderlab/check-model";
import { createRealClock, createSeededRandom } from "@leaderlab/clock";
import { checkCommand } from "../pipeline/check-command.ts";
import { ContractError } from "./contract.ts";
import { type ProbeSubject, probeContract } from "./probe-contract.ts";

/** The ids and messages of the cases that fail. */
async function failures(contract: ReturnType<typeof probeContract>, subject: ProbeSubject) {
  const found = new Map<string, string>();
  for (const { id, run } of contract.cases) {
    await run(subject).catch((error: unknown) => {
      if (!(error instanceof ContractError)) throw error;
      found.set(id, error.message);
    });
  }
  return found;
}

test("cases have unique ids, and cover only states that the contract has a rule for", () => {
  const ids = probeContract({ contract: "leader", role: "waiter" }).cases.map(({ id }) => id);
  assert.equal(new Set(ids).size, ids.length);
  assert.ok(ids.includes("states/RPC_ACTIVE") && !ids.includes("states/slow"));
  assert.ok(!ids.some((id) => id.startsWith("scenarios/")), "a waiter is not looked at over time");
});

test("a probe of the status alone fails in a standby's states, with a message that explains why", async () => {
  const contract = probeContract({ timeoutMs: 3000 });
  const found = await failures(contract, { url: "https://localhost:8080/v1/state" });
  assert.match(found.get("rules") ?? "", /error: GET \/v1\/state/);
  assert.match(
    found.get("states/WAITING_TO_START") ?? "",
    /^ready in WAITING_TO_START, expected not ready/,
  );
  assert.match(found.get("scenarios/long wait") ?? "", /more than one ready: 1 h 40 min, at most/);
  assert.ok(!found.has("states/SERVER_ACTIVE"));
});

test("a probe that cannot run fails one case, and skips the others if the runner can", async () => {
  const { cases } = probeContract();
  const subject = { url: "ftp://localhost/v1/state" };
  const skipped: string[] = [];
  const context = { skip: (reason: string) => skipped.push(reason) };
  const results = await Promise.allSettled(cases.map(({ run }) => run(subject, context)));
  assert.equal(results.filter(({ status }) => status === "rejected").length, 1);
  assert.equal(skipped.length, cases.length - 1);
  const alone = cases.at(-1);
  await assert.rejects(async () => alone?.run({ ...subject }, context), /could not be run/);
});

test("a probe that cannot run passes no case", async () => {
  const contract = probeContract();
  const found = await failures(contract, { url: "ftp://localhost/v1/state" });
  assert.equal(found.size, contract.cases.length);
  assert.match(found.get("states/SERVER_ACTIVE") ?? "", /could not be run: --url takes/);
});

test("a probe that is a program of the user's is run, and has to query the node", async (t) => {
  const folder = mkdtempSync(join(tmpdir(), "leaderlab-own-probe-"));
  t.after(() => rmSync(folder, { recursive: true }));
  const command = join(folder, "live");
  writeFileSync(command, "#!/bin/sh\npidof lnd\n", { mode: 0o755 });
  const settings = { clock: createRealClock(), random: createSeededRandom(1) };
  const options = {
    ...settings,
    role: "liveness",
    timeoutMs: 20_000,
    hasNoScenarios: true,
  } as const;
  const outcomeWith = async (runsAnything: boolean) =>
    outcomeOf(await checkCommand(command, { ...options, runsAnything }));
  assert.equal(await outcomeWith(false), "could-not-run");
  assert.equal(await outcomeWith(true), "holds");
  writeFileSync(command, "#!/bin/sh\nexit 0\n");
  assert.equal(await outcomeWith(true), "could-not-run");
});
