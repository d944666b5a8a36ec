import assert from "node:assert/strict";
import { test } from "node:test";
import { readScriptFile } from "@leaderlab/check-formats";
import type { NodePool } from "@leaderlab/check-held-nodes";
import {
  findShellCall,
  isAboutLnd,
  literalText,
  SourcePositions,
  scriptFromFile,
} from "@leaderlab/check-model";
import { assertRows } from "@leaderlab/check-model/testing";
import {
  analyzeUses,
  createSiblingLookup,
  findExternalVariables,
  identifyLndPort,
  isLndUrl,
  LoopDetector,
  locateScript,
  machineFiles,
  RecordingNode,
  RunnableScript,
  readCommand,
  ScriptEvaluation,
  VirtualTime,
  withScriptFile,
} from "@leaderlab/check-shell";
import { stubNode } from "@leaderlab/check-shell/testing";
import { edited, getTextAt } from "../../testing/source-ranges.ts";

const stop = async () => {};
const nodes: NodePool = {
  node: async (state) => stubNode(state),
  stop,
  [Symbol.asyncDispose]: stop,
};
const states = ["nothing-listening", "WAITING_TO_START", "SERVER_ACTIVE"] as const;
const serves = "lncli state | grep -q SERVER_ACTIVE";
const textOf = (text: string) =>
  scriptFromFile({ file: "f", text }, new SourcePositions({ file: "f", text }));

/** The results without an lnd, on a standby and on the leader: `+` passes, `-` fails, `?` unknown. */
async function resultsOf(command: readonly string[], isWaiter = false): Promise<string> {
  const text = command[findShellCall(command)?.index ?? -1];
  const played = await ScriptEvaluation.read(command, { nodes, text, isWaiter });
  await played.runInStates(states);
  return states
    .map((state) => ({ yes: "+", no: "-", unknown: "?" })[played.judgement(state)])
    .join("");
}
const asProbe = (text: string) => resultsOf(["sh", "-c", text]);
const asWaiter = (text: string) => resultsOf(["sh", "-c", text], true);
const run = async (text: string) => (await RunnableScript.read(text)).run({ node: stubNode() });

test("-e ends a script at a failing command, wherever the option is set", async () => {
  const script = `${serves}; echo ready`;
  await assertRows(
    (command: readonly string[]) => resultsOf(command),
    [
      [["sh", "-c", script], "+++"],
      [["sh", "-c", `set -e; ${script}`], "--+"],
      [["/bin/sh", "-ec", script], "--+"],
      [["bash", "-e", "-x", "-c", script], "--+"],
      [["bash", "-o", "errexit", "-c", script], "--+"],
      [["bash", "-xc", script], "+++"],
      [["bash", "-ec", `set +e; ${script}`], "+++"],
      [["bash", "-c", "lncli state | cat"], "+++"],
      [["bash", "-o", "pipefail", "-c", "lncli state | cat"], "-++"],
      [["bash", "-euo", "pipefail", "-c", "lncli state | cat; true"], "-++"],
      [["timeout", "5", "sh", "-ec", script], "--+"],
      [["sh", "-c", `sh -e -c '${script}'`], "--+"],
    ],
  );
  const text = `#!/bin/sh -e\n${script}\n`;
  const [{ probes: [read] = [] } = {}] = readScriptFile({ file: "a.sh", text }, {}).containers;
  assert.ok(read?.probe.action.kind === "exec");
  assert.equal(await resultsOf(read.probe.action.command), "--+");
  const called = (...argv: string[]) =>
    resultsOf(withScriptFile({ argv }, () => textOf(text)).argv);
  assert.equal(await called("/check.sh"), "--+");
  assert.equal(await called("sh", "/check.sh"), "+++", "a shell ignores the #! line of its file");
});

test("a result is unknown only where an unknown program decides it", async () => {
  await assertRows(asProbe, [
    [`my-check && ${serves}`, "--?"],
    [`my-log; ${serves}`, "--+"],
    [`${serves} || my-check`, "??+"],
    ["lncli state | my-filter | grep -q yes", "???"],
    ['[ "$(lncli listpeers | wc -l)" -gt 5 ]', "-??"],
    [`[ "$(lncli state | jq -r .state)" = "$WANTED" ]`, "???"],
    ["lncli state; if", "???"],
    [`${serves} || exit 1; while true; do sleep 9; done`, "--+"],
  ]);
});

test("a waiter passes when it continues after its loop, however it ends", async () => {
  const wait = `until ${serves}; do sleep 1; done`;
  await assertRows(asWaiter, [
    [`${wait}; test -f /absent`, "--+"],
    [`${wait}; exec my-app`, "--+"],
    [`${wait}; false`, "---"],
    [`for i in 1 2; do ${serves} && exit 0; sleep 1; done; exit 1`, "--+"],
    [`until pg_isready; do sleep 1; done; ${wait}`, "--+"],
    [`${wait}; until redis-cli ping; do sleep 1; done; echo up`, "--+"],
    [`${wait}; until my-check; do sleep 1; done; echo up`, "--?"],
    [`while true; do if ${serves}; then echo leads; fi; sleep 5; done`, "--+"],
    ["while true; do lncli state; sleep 5; done", "???"],
  ]);
});

test("a run that takes as long as its limit has failed, and lncli's spaces can matter", async () => {
  const text = `sleep 2; lncli state | grep -q '": "'`;
  const played = await ScriptEvaluation.read([], { nodes, text, isWaiter: false });
  await played.runInStates(["LOCKED"]);
  const results = [2000, 2001].map((limitMs) => played.judgement("LOCKED", 1, limitMs));
  assert.deepEqual([...results, played.judgement("LOCKED")], ["no", "yes", "no"]);
  assert.deepEqual([played.judgement("UNLOCKED"), played.isDaemon], ["unknown", false]);
});

test("jobs, exec, /dev/tcp and counted loops behave as in bash", async () => {
  const endOf = async (text: string) => {
    const { exitCode, stdout, durationMs } = await run(text);
    return `${exitCode}|${stdout.trim()}|${durationMs}`;
  };
  await assertRows(endOf, [
    ["f() { sleep 5; false; }; sleep 1; f & sleep 2 & echo $?; wait", "0|0|6000"],
    ["sleep 1 & sleep 3; wait", "0||3000"],
    ["sleep infinity & wait", "124||Infinity"],
    ['x=$(\n  cat <<<"a <<<"\n)\necho "$x"', "0|a <<<|0"],
    ["exec echo a; echo b", "0|a|0"],
    ["cat /dev; cat /root; cat /dev/null/a; cat /dev/null; cat /a/b; cat /a", "1|hello|0"],
    ["exec >/dev/null 2>&1; echo a | cat", "0|a|0"],
    ["echo a >/tmp/f; exec 3</tmp/f; read -r x <&3; echo $x", "0|a|0"],
    ['C="echo a"; $C >/tmp/f; echo b; cat /tmp/f', "0|b\na|0"],
    ['echo >"/dev/tcp/localhost/10009" && echo open', "0|open|0"],
    [". /etc/profile && source ./env && echo a", "0|a|0"],
    ["for i in $(seq 30); do printf $i; done", "0|1234567827282930|0"],
    ["for i in {1..30}; do printf $i; done", "0|1234567827282930|0"],
    ["for i in $(seq 30); do sleep 1; done; echo $i", "0|30|30000"],
    ["for i in $( seq 30 ); do sleep 1; done", "0||30000"],
    ["for i in 0 `seq 29`; do sleep 1; done", "0||30000"],
    ["for i in $(seq 600 -2 2); do sleep 1; sleep 2; done", "0||900000"],
    ["n=0; for i in {1..50}; do n=$((n + 2)); sleep 1; sleep 1; done; echo $n", "0|100|100000"],
    ["for i in 1 2 3 4 5 6 7 30; do sleep $i; done", "0||58000"],
    ["for host in a b c d e f g h; do sleep 1; done", "0||8000"],
    ["sleep 3; echo $((SECONDS + 1))", "0|4|3000"],
    ["n=0; while [ $n -lt 100 ]; do n=$((n + 1)); sleep 2; done; echo $n", "0|100|200000"],
    ["echo 'echo $1' >/tmp/own; /tmp/own a", "0|a|0"],
    ["timeout 2 timeout 9 sleep 5; echo $?", "0|124|2000"],
    ["echo a | sudo cat; exit 126", "126|a|0"],
    ["echo $HOME $REST_PORT $RPC_PORT $LND_HOST $NAME", "0|/root 8080 10009 localhost NAME|0"],
  ]);
  const { programs } = await run("sleep 1; lncli state");
  const calls = programs.map(({ name, atMs, command }) => `${name} ${atMs} ${command?.range}`);
  assert.deepEqual(calls, ["sleep 0 0,7", "lncli 1000 9,20"]);
});

test("a command's exit code and output count only where the script uses them", async () => {
  const usesIn = async (text: string) => {
    const { script, commands } = await locateScript(text);
    const uses = [...analyzeUses(script.statements)].map(([node, { isTested, isRead }]) => {
      const name = literalText(commands.get(node)?.words[0]) ?? "=";
      return `${name}${isTested ? "?" : ""}${isRead ? ">" : ""}`;
    });
    return uses.join(" ");
  };
  await assertRows(usesIn, [
    ["a; b && c; ! d; e | f", "a b? c? d? e> f?"],
    ["if a; then b; else c; fi; d", "a? b c d?"],
    ["until a; do b; done", "a? b"],
    ["for i in $(a); do b; c; done", "b c? a?>"],
    ["f() { a; }; case x in x) b;; esac; (c) | d; x=$(e)", "a? b c> d =? e?>"],
    ["a <(b); c", "a b> c?"],
  ]);
});

test("only variables that a script reads and never sets come from outside", async () => {
  const outerIn = async (text: string) => {
    const { script } = await locateScript(text);
    const { values, isCompared } = findExternalVariables(script, new Map([["KNOWN", ""]]));
    return `${[...values.keys()].join(" ")}${isCompared ? " compared" : ""}`;
  };
  await assertRows(outerIn, [
    ["a=1; read -r b; for c in 1; do echo $a $b $c $d $1 $KNOWN; done", "d"],
    [`echo \${a:-1} \${b:?}`, "b"],
    ["grep $a", "a compared"],
    ["[[ $a = 1 ]]", "a compared"],
    ["case $a in *) ;; esac", "a compared"],
    ["[ $MAX_TRIES = 1 ]", "MAX_TRIES"],
  ]);
});

test("a loop is endless once it repeats itself, and a counting one skips to just before its limit", () => {
  const forecasts = (
    text: string,
    rounds: number,
    step: number,
    { isSleep = true, hasClock = false } = {},
  ) => {
    const repetition = new LoopDetector(text);
    return Array.from({ length: rounds }, (_, round) => {
      if (hasClock) repetition.readClock();
      const forecast = repetition.predict("", new Map([["n", `${1 + round * step}`]]), isSleep);
      return typeof forecast === "string" ? forecast : forecast.rounds;
    }).flatMap((one, round) => (one === "undecided" ? [] : [`${round + 1}: ${one}`]));
  };
  assert.deepEqual(forecasts("", 3, 0), ["3: endless"]);
  assert.deepEqual(forecasts("", 12, 0, { isSleep: false }), ["12: endless"]);
  assert.deepEqual(forecasts("100", 20, 1, { isSleep: false }), []);
  assert.deepEqual(forecasts("100", 6, 1), ["6: 92"]);
  assert.deepEqual(forecasts("8", 6, 1), []);
  assert.deepEqual(forecasts("9", 6, 1), ["6: 1"]);
  const leaps = ["5: 10", "10: 100", "15: 1000", "20: 10000", "25: endless"];
  assert.deepEqual(forecasts("", 25, 0, { hasClock: true }), leaps);
});

test("virtual time stops at the first deadline, and ends only that scope", async () => {
  const time = new VirtualTime();
  const pass = (ms: number) => async () => time.pass(ms);
  assert.equal(await time.within(10, pass(9)), undefined);
  assert.equal(await time.within(10, pass(10)), "timeout");
  assert.deepEqual(await time.within(50, async () => [await time.within(1, pass(99))]), [
    "timeout",
  ]);
  assert.deepEqual([time.nowMs, time.hasExpired], [20, false]);
  await assert.rejects(
    time.within(1, () => Promise.reject(new Error("broken"))),
    /broken/,
  );
});

test("a held node's responses are cached until a call modifies it", async () => {
  const node = stubNode("LOCKED");
  const one = { ...nodes, node: async () => node };
  const options = { env: new Map(), stdin: "", spaces: 2 } as const;
  const asked = await RecordingNode.in("LOCKED", one, 2);
  for (const verb of ["state", "state", "unlock", "state"]) await asked.lncli([verb], options);
  const next = await RecordingNode.in("LOCKED", one, 2);
  await next.lncli(["state"], options);
  await next.lncli(["state"], { ...options, env: new Map([["LNCLI_NETWORK", "simnet"]]) });
  assert.equal(node.commands.join(), "state,unlock,state,state");
  const request = { isTls: true, path: "/", headers: [], body: "" };
  await next.rest({ ...request, method: "GET" });
  assert.deepEqual([asked.isModified, next.isModified], [true, false]);
  await next.rest({ ...request, method: "POST" });
  assert.ok(next.isModified);
});

test("a port belongs to lnd in a script about lnd, and 10009 also on the local machine", () => {
  const ports = [8080, 10_009, 9735, 11_009, 8081].map((port) => identifyLndPort("a", port, true));
  assert.deepEqual(ports, ["rest", "rpc", "peers", "rpc", undefined]);
  assert.equal(identifyLndPort("localhost", 10_009, false), "rpc");
  assert.equal(
    identifyLndPort("shop", 10_009, false) ?? identifyLndPort("localhost", 8080, false),
    undefined,
  );
  assert.ok(isLndUrl(new URL("http://a/v1/state"), true) && isAboutLnd("nc a 10009"));
  assert.ok(!isLndUrl(new URL("http://a/v1/state"), false));
});

test("a script finds lnd's files in the folders that it names", () => {
  const files = machineFiles(stubNode(), "cat /run/password /certs/tls.cert; cd /data");
  const folders = Object.keys(files).flatMap((path) => /(.*)\/admin/.exec(path)?.[1] ?? []);
  assert.deepEqual(folders.sort(), ["/certs", "/certs/data", "/data/.lnd/data", "/root/.lnd/data"]);
  assert.equal(files["/run/password"], "hello\n");
});

test("a command line is split like a shell's, and its script keeps its position", async () => {
  const read = (line: string) => readCommand(textOf(`= ${line}`), [2, line.length + 2]);
  await assertRows(
    (line: string) => read(line)?.argv,
    [
      [`a  'b c' "d\\"e" f\\ g h"i"`, ["a", "b c", 'd"e', "f g", "hi"]],
      ["a 'b", undefined],
      [" ", undefined],
    ],
  );
  const { text } = read("sh -c 'ab cd'")?.script ?? assert.fail();
  assert.equal(getTextAt("= sh -c 'ab cd'", text.position([3, 5])), "cd");
  assert.equal(edited("= sh -c 'ab cd'", [text.edit([0, 2], "x")]), "= sh -c 'x cd'");
  assert.equal(text.edit([0, 2], "'") ?? read("sh -c a'b'")?.script, undefined);
  await assertRows(
    (line: string) => Object.values(findShellCall(line.split(" ")) ?? {}).join(),
    [
      ["/usr/bin/env A=1 bash -o pipefail -c a", "bash,6"],
      ["busybox sh -ec a", "busybox,3"],
      ["sh file -c a", ""],
      ["sh -c", ""],
      ["zsh -c a", ""],
    ],
  );
});

test("a script file is a waiter if it has a loop that waits, and runs in the shell that it names", async () => {
  const kindOf = (text: string) => {
    const { containers, notices } = readScriptFile({ file: "a.sh", text }, {});
    const [{ probe, script } = assert.fail()] = containers.flatMap(({ probes }) => probes);
    assert.equal(getTextAt(text, probe.position), text.trimEnd());
    return `${probe.role} ${script?.shell} ${notices.length}`;
  };
  await assertRows(kindOf, [
    ["#!/usr/bin/env bash\nuntil a; do b; done", "waiter bash 0"],
    ["for i in 1; do a && break; sleep 1; done", "waiter sh 0"],
    ["for i in 1; do a; sleep 1; done", "readiness sh 0"],
    ["for i in 1; do a && break; done", "readiness sh 0"],
    ["echo a while ago\r\n", "readiness sh 1"],
  ]);
  const find = createSiblingLookup({ file: "etc/a.conf", text: "" }, (path) =>
    path === "c.sh" ? "a" : undefined,
  );
  await assertRows(
    (line: string) => withScriptFile({ argv: line.split(" ") }, find).argv.join(" "),
    [
      ["/opt/c.sh", "/bin/sh -c a"],
      ["bash /opt/c.sh", "/bin/bash -c a"],
      ["/opt/c.sh more", "/opt/c.sh more"],
      ["/opt/other.sh", "/opt/other.sh"],
    ],
  );
  assert.equal(find("/opt/c.sh")?.position([0, 1]).file, "etc/c.sh");
});
