import assert from "node:assert/strict";
import { test } from "node:test";
import { getSharedNodePool } from "@leaderlab/check-held-nodes";
import type { HeldState, RuleId, SourceText } from "@leaderlab/check-model";
import { ScriptEvaluation } from "@leaderlab/check-shell";
import { lndStates } from "@leaderlab/lnd-timing";
import { judgeFile } from "../analysis/judge-file.ts";
import { proposeFixes } from "../fix/fix-file.ts";
import { exec, kubernetesCluster, kubernetesNode, probe } from "../testing/advice/deployments.ts";
import { script, until } from "../testing/advice/probe-cases.ts";
import { curl } from "../testing/rule-linter.ts";
import { allRules } from "./all-rules.ts";
import { getAdvice } from "./rule.ts";

const states: readonly HeldState[] = [...lndStates, "syncing", "nothing-listening", "hanging"];
const serving: readonly HeldState[] = ["SERVER_ACTIVE", "syncing"];
const synced = "lncli getinfo | grep -q synced_to_chain.*true";

/** Commands that break each rule, as a wait or as a readiness probe. */
const originals: { readonly [Id in RuleId]?: readonly string[] } = {
  PROBE002: [curl],
  PROBE004: [`${curl} | grep -q SERVER_ACTIVE`, `${curl} && ${synced}`],
  PROBE010: ["lncli getinfo >/dev/null", "curl -sfk https://localhost:8080/v1/getinfo"],
  PROBE011: ["grpc_health_probe -addr=localhost:10009 -tls -tls-no-verify"],
  PROBE013: ["nc -z localhost 10009"],
  PROBE014: ["lncli state | grep -q RPC_ACTIVE"],
  PROBE018: ["lncli --rpcserver=localhost:10010 state | grep -q SERVER_ACTIVE"],
  PROBE019: ["lncli state | grep -q SERVER_ACTIVE"],
  PROBE020: ["lncli state | grep -q SERVER_READY"],
  PROBE021: ["! lncli state | grep -q WAITING", "lncli getinfo | jq -e .synced_to_chain"],
  PROBE022: ["lncli state"],
};
/** These report a missing probe, or one that decides about restarts, so no wait is replaced. */
const withoutWait = [
  "PROBE006",
  "PROBE007",
  "PROBE015",
  "PROBE023",
  "PROBE024",
  "PROBE027",
  "START002",
];

const entrypoint = (command: string, next = "lncli newaddress p2tr") =>
  script(`#!/bin/bash\nlnd --bitcoin.mainnet &\n${until(command).text}${next}\nwait\n`);

const listSources = (command: string): readonly SourceText[] => [
  until(command),
  entrypoint(command),
  kubernetesNode(probe(exec(command))),
  kubernetesCluster(probe(exec(command))),
];

const findCommand = (advice: string) =>
  /(?:timeout \d+ |curl -|lncli (?:-|state|getinfo)).*?(?=\.(?: |$))/.exec(advice)?.[0];

async function listPassingStates(text: string): Promise<readonly HeldState[]> {
  const options = { nodes: getSharedNodePool([]), text, isWaiter: false };
  const evaluation = await ScriptEvaluation.read(["sh"], options);
  await evaluation.runInStates(states);
  return states.filter((state) => evaluation.judgement(state) === "yes");
}

test("every rule that suggests a command is listed here", () => {
  const ids = allRules.filter((rule) => findCommand(getAdvice(rule))).map(({ id }) => id);
  assert.deepEqual(ids.toSorted(), [...Object.keys(originals), ...withoutWait].toSorted());
});

for (const [id, commands] of Object.entries(originals)) {
  test(`the advice of ${id} passes in no state in which the original rightly waited`, async () => {
    const contract = id === "PROBE019" ? "synced" : "serving";
    for (const command of commands) {
      const before = await listPassingStates(command);
      const allowed = before.includes("SERVER_ACTIVE") ? before : serving;
      const reports = await Promise.all(
        listSources(command).map((source) => judgeFile(source, { contract })),
      );
      const findings = reports
        .flatMap((report) => report.findings)
        .filter(({ rule }) => rule === id);
      assert.notEqual(findings.length, 0, command);
      for (const { advice } of findings) {
        const after = await listPassingStates(findCommand(advice) ?? assert.fail(advice));
        assert.ok(after.includes("SERVER_ACTIVE"), advice);
        assert.deepEqual(
          after.filter((state) => !allowed.includes(state)),
          [],
          advice,
        );
      }
    }
  });
}

test("the fix for an entrypoint still waits for the wallet, whichever nodes get traffic", async () => {
  for (const contract of ["serving", "leader"] as const) {
    const { text } = await proposeFixes(entrypoint("lncli getinfo"), { contract });
    assert.equal(text, entrypoint("lncli state | grep -q SERVER_ACTIVE").text);
  }
});

test("neither advice nor fix waits for a wallet that the script unlocks afterwards", async () => {
  const source = script(`${until("nc -z localhost 10009").text}lncli unlock --stdin </pw\n`);
  const { findings } = await judgeFile(source, { contract: "serving" });
  const after = await listPassingStates(findCommand(findings[0]?.advice ?? "") ?? assert.fail());
  assert.deepEqual([after.includes("LOCKED"), after.includes("WAITING_TO_START")], [true, false]);
  assert.doesNotMatch(
    (await proposeFixes(source, { contract: "serving" })).text,
    /-q SERVER_ACTIVE/,
  );
});

test("advice and fix keep a condition that lnd's state does not imply", async () => {
  for (const condition of [".block_height > 0", ".synced_to_graph", ".num_active_channels > 0"]) {
    const command = `lncli getinfo | jq -e '${condition}'`;
    for (const source of [until(command), entrypoint(command), script(command)]) {
      const { text } = await proposeFixes(source, { contract: "serving" });
      assert.ok(text.includes(condition), text);
      const { findings } = await judgeFile(source, { contract: "serving" });
      for (const { advice } of findings.filter((finding) => findCommand(finding.advice)))
        assert.ok(advice.includes(condition.split(/\W/)[1] ?? assert.fail()), advice);
    }
  }
});
