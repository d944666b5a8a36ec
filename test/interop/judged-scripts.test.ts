import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { chmodSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { fixtures } from "../../packages/check/core/src/testing/fixtures.ts";
import { getSharedNodePool } from "../../packages/check/held-nodes/src/node-pool.ts";
import type { SimulatedNode } from "../../packages/check/held-nodes/src/simulated-node.ts";
import { RunnableScript } from "../../packages/check/shell/src/session/runnable-script.ts";
import { lndStates } from "../../packages/lnd/timing/src/lnd-states.ts";
import { needs, parts } from "../harness/required-part.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

const curl = "curl -s -k https://localhost:8080/v1/state";

/** A variety of correct and incorrect scripts. None of them waits. */
const scripts = [
  ...fixtures
    .filter(({ kind, role, id }) => kind === "script" && role !== "waiter" && id !== "F6")
    .map(({ source }) => source.text),
  "lncli state | grep -q SERVER_ACTIVE",
  "lncli state | grep -qv WAITING",
  "! lncli state | grep -q WAITING",
  `lncli state | grep -q '"state": "SERVER_ACTIVE"'`,
  `lncli state | grep -q '"state": *"SERVER_ACTIVE"'`,
  `lncli state | grep -qE '"state":[[:space:]]+"(RPC|SERVER)_ACTIVE"'`,
  `lncli state | grep -q '"state": \\+"\\(RPC\\|SERVER\\)_ACTIVE"'`,
  `lncli state | grep -qP '"state":\\s+"(?!UN)\\w+LOCKED"|ACTIVE'`,
  "lncli state | grep -qF '\"LOCKED\"'",
  "lncli state | grep -qw LOCKED",
  "lncli state | grep -qi server_active",
  "lncli state | grep -qw -e LOCKED -e UNLOCKED",
  "lncli state | tr -d ' \\n' | grep -qx '{\"state\":\"RPC_ACTIVE\"}'",
  "[ $(lncli state | grep -c WAITING) -eq 0 ]",
  "test -n \"$(lncli state | grep -o '[A-Z]*_ACTIVE')\"",
  `${curl} | grep -q '^{"state":"S'`,
  `${curl} | grep -qE 'STATE|_ACTIVE"}$'`,
  `${curl} | grep -q 'a*[^]A-Z"{}:]*ACTIVE.$'`,
  `${curl} | jq -r .state | grep -qx SERVER_ACTIVE`,
  `${curl} | jq .state | grep -qx SERVER_ACTIVE`,
  `${curl} | jq -r .State | grep -q null`,
  `[ "$(${curl} | jq -r '.state // empty')" = LOCKED ]`,
  `[ "$(${curl} | jq -r '.wallet // .state')" != LOCKED ]`,
  `[ "$(${curl} | jq '.state == "LOCKED" or .state == "UNLOCKED"')" = true ]`,
  `[ "$(${curl} | jq '.state | IN("LOCKED","UNLOCKED")')" = true ]`,
  `[ "$(${curl} | jq -r 'select(.state | test("^(RPC|SERVER)_")) | .state')" ]`,
  `[ "$(${curl} | jq '.state | startswith("UN") | not')" = true ]`,
  `${curl} | cut -d '"' -f 4 | grep -q '^UNLOCKED$'`,
  `x=$(${curl}); case $x in *RPC*|*SERVER*) exit 0;; *) exit 4;; esac`,
  `set -e; ${curl} | grep -q ACTIVE; lncli state | grep -q SERVER; true`,
  `if ${curl} | grep -q LOCKED && ! ${curl} | grep -q UNLOCKED; then exit 0; else exit 1; fi`,
  `ready() { lncli state | grep -q "$1"; }; ready RPC || ready SERVER`,
  "for word in RPC_ACTIVE SERVER_ACTIVE; do lncli state | grep -q $word && exit 0; done; exit 1",
  "n=0; until [ $n -ge 3 ]; do n=$((n + 1)); lncli state | grep -q SERVER && exit 0; done; exit 9",
  "lncli state >/dev/null 2>&1 || exit 1; lncli state 2>&1 | grep -q refused && exit 2; exit 0",
  "cat <<END | grep -q SERVER\n$(lncli state)\nEND",
  "lncli state | { grep -q LOCKED; }",
  "(lncli state | grep -q ACTIVE; exit $?) && true",
  "test `lncli state | grep -c ACTIVE` -gt 0 && echo up",
  `printf '%s\\n' "$(lncli state)" | tail -n 2 | head -n 1 | grep -q RPC`,
  "sh -c 'lncli state | grep -q \"$0\"' RPC",
  "lncli state | grep -q SERVER; exit $?",
  "retry() { for try in 1 2 3; do $@ && return; done; exit 5; }; retry lncli 'state | grep -q X'",
  'check() { "$@" | grep -q SERVER; }; check lncli state',
  "CMD='lncli state'; $CMD | grep -q LOCKED",
  'while :; do lncli state | grep -q ACTIVE && break; [ -n "$again" ] && exit 6; again=1; done',
  "for i in $(seq 1 50); do lncli state | grep -q SERVER && break; done; [ $i -lt 50 ]",
  "until false; do n=$((n + 1)); [ $n -gt 20 ] && break; done; exit $n",
  "(exec lncli state) | grep -q RPC; exec sh -c 'exit 7'; exit 8",
  "trap 'exit 9' TERM; lncli state | grep -q UNLOCKED",
  "lncli state > out.$$; grep -q SERVER < out.$$; code=$?; rm out.$$; exit $code",
  `set -eu; state=$(lncli state | sed -n 's/.*"state": *"\\(.*\\)".*/\\1/p'); [ "\${state#*_}" = ACTIVE ]`,
  "lncli state | while read -r line; do case $line in *SERVER*) exit 3;; esac; done",
  "true & wait; lncli state | awk '/state/ {found = /SERVER/} END {exit !found}'",
  "timeout 5 sh -c 'lncli state | grep -q SERVER'; echo $? | grep -q 0",
  "lncli state | grep -q SERVER || { echo no >&2; false; } && exit 11",
  "! { lncli state | grep -q WAITING; } && (exit 12)",
  `set -- a b c; shift; [ "$1$#" = b2 ] && lncli state | grep -qE "\${2}|SERVER"`,
  "lncli state | tee /dev/null | sort -r | uniq | wc -l | grep -qx ' *3'",
  "[[ $(lncli state) =~ SERVER_ACTIVE ]]",
  "[[ $(lncli state) == *LOCKED* && ! $(lncli state) == *UNLOCKED* ]]",
  "grep -q SERVER <(lncli state)",
  `states=(RPC SERVER); for s in "\${states[@]}"; do lncli state | grep -q $s && exit 0; done; exit 4`,
] as const;

const states = [...lndStates, "nothing-listening"] as const;

/** The real shells. `others` matches scripts that the shell would run differently. */
const shells = [
  { name: "dash", command: ["dash"], needed: parts.dash, others: /\[\[|<\(|\(\(n|&>|=\(/ },
  { name: "bash", command: ["bash"], needed: parts.bash, others: /^$/ },
  // BusyBox's grep has no Perl patterns, and its sh has no arrays, arithmetic commands or process
  // substitution.
  {
    name: "busybox",
    command: ["busybox", "sh"],
    needed: parts.busybox,
    others: /grep -o?q?P|<\(|=\(|=~|\* && /,
  },
] as const;

for (const { name, command, needed, others } of shells) {
  test(
    `a script has the same result in the lab's shell as in ${name}`,
    needs(needed, parts.jq),
    async () => {
      using temporary = temporaryFolder();
      const folder = temporary.path;
      for (const program of ["lncli", "curl"]) {
        // The shim stands in for a node. It reads its output and exit code from files named after
        // the state.
        const shim = `#!/bin/sh\ncat "${folder}/${program}.$STATE.out"\ncat "${folder}/${program}.$STATE.err" >&2\nexit $(cat "${folder}/${program}.$STATE.code")\n`;
        writeFileSync(join(folder, program), shim);
        chmodSync(join(folder, program), 0o755);
      }
      const differences: string[] = [];
      for (const state of states) await writeAnswers(folder, await getSharedNodePool().node(state));
      const compare = async (script: string) => {
        const playable = await RunnableScript.read(script);
        for (const state of states) {
          const played = await playable.run({ node: await getSharedNodePool().node(state) });
          const real = await exitCode([...command, "-c", script], folder, state);
          if (real !== played.exitCode) {
            differences.push(`${state}: ${played.exitCode}, but really ${real}: ${script}`);
          }
        }
      };
      const compared = scripts.filter((script) => !others.test(script));
      const halves = [0, 1].map((half) => compared.filter((_, index) => index % 2 === half));
      await Promise.all(
        halves.map(async (half) => {
          for (const script of half) await compare(script);
        }),
      );
      assert.deepEqual(differences, []);
    },
  );
}

async function writeAnswers(folder: string, node: SimulatedNode): Promise<void> {
  const lncli = await node.lncli(["state"], { env: new Map(), stdin: "", spaces: 2 });
  const request = { isTls: true, method: "GET", path: "/v1/state", headers: [], body: "" };
  const reply = await node.rest(request);
  const isReply = typeof reply === "object";
  for (const [name, out, err, code] of [
    ["lncli", lncli.stdout, lncli.stderr, lncli.exitCode],
    ["curl", isReply ? reply.body : "", "", isReply ? 0 : 7],
  ] as const) {
    writeFileSync(join(folder, `${name}.${node.state}.out`), out);
    writeFileSync(join(folder, `${name}.${node.state}.err`), err);
    writeFileSync(join(folder, `${name}.${node.state}.code`), String(code));
  }
}

function exitCode(
  [program = "", ...args]: readonly string[],
  folder: string,
  state: string,
): Promise<number | null> {
  return new Promise((resolve, reject) => {
    const child = spawn(program, args, {
      env: { PATH: `${folder}:${process.env["PATH"]}`, STATE: state, LC_ALL: "C.UTF-8" },
      stdio: "ignore",
    });
    child.on("error", reject);
    child.on("exit", resolve);
  });
}
