import assert from "node:assert/strict";
import { test } from "node:test";
import { unknownValue } from "@leaderlab/check-model";
import { assertRows } from "@leaderlab/check-model/testing";
import { runEntrypoint } from "./run-entrypoint.ts";

/** Returns the arguments with which a script starts lnd. Some of its variables are not in the files. */
async function start(script: string, files: Record<string, string> = {}) {
  const process = {
    argv: ["sh", "-c", script],
    env: new Map([["HOSTNAME", "lnd-12"]]),
    hasUnknownEnv: true,
    paths: [],
    volumes: [],
    readFile: () => undefined,
  };
  return (await runEntrypoint(process, { "/a.env": "DSN=known", ...files })).args?.join(" ");
}

test("a file is sourced wherever the command stands, and only by a command", async () => {
  const scripts = [
    ". /a.env",
    'F=/a.env; source "$F"',
    "false || . /a.env",
    "if false; then :; else . /a.env; fi",
    "load() { . '/a.env'; }; load",
    "case x in x) . /a.env;; esac",
    "DSN=$(. /a.env; echo $DSN)",
    "DSN=$(echo '\"known\"' | jq -r 'if . then . // 1 else 2 end')",
  ];
  await assertRows(
    (script: string) => start(`${script}\nexec lnd $DSN`),
    scripts.map((script) => [script, "known"]),
  );
});

test("exec finds lnd at a computed path", async () => {
  const commands = ["exec $D/lnd", 'exec  "$D"/lnd', "exec /opt/$D/lnd", "exec `echo $D/lnd`"];
  await assertRows(
    (command: string) => start(`D=/opt; ${command} 'exec $D'`),
    commands.map((command) => [command, "exec $D"]),
  );
});

test("a variable that a script insists on is unknown, and an optional one stays empty", async () => {
  const dsn = `"\${DSN:-}"`;
  const guards = [
    `[ -n ${dsn} ] || exit 1`,
    `test -z ${dsn} && exit 1`,
    `if [[ ${dsn} == "" ]]; then exit 1; fi`,
    `die() { exit 1; }; [ "\${DSN-}" ] || die`,
    `case ${dsn} in "") exit 1;; esac`,
  ];
  await assertRows(
    (guard: string) => start(`${guard}\nexec lnd ${dsn}\${EXTRA:-}`),
    [...guards.map((guard) => [guard, unknownValue("DSN")] as const), [`[ -n ${dsn} ]`, ""]],
  );
});

test("a variable with a computed name is unknown, also in a nested script", async () => {
  const lookups = [
    'DSN=$(printenv "DSN_$N")',
    `name=DSN_$N; DSN=\${!name}`,
    'eval "DSN=\\$DSN_$N"',
  ];
  for (const lookup of lookups) {
    const script = `#!/bin/bash\nN=\${HOSTNAME##*-}\n${lookup}\nexec lnd "$DSN"`;
    assert.equal(await start(script), unknownValue("DSN_12"), lookup);
    assert.equal(await start("bash /s.sh", { "/s.sh": script }), unknownValue("DSN_12"), lookup);
  }
});

test("a guard that fails makes only its own variables unknown", async () => {
  const guards = `[ -n "\${DSN:-}" ] || exit 1; [ -n "\${USER_2:-}" ] || exit 1`;
  await assertRows(
    (script: string) => start(`${guards}\n${script}\nexec lnd $A`),
    [
      [`A=tls; if [ -n "\${NO_TLS:-}" ]; then A=no-tls; fi`, "tls"],
      [`A=single; if [ "\${HA:-true}" = true ]; then A=cluster; fi`, "cluster"],
      [`[ -n "\${TTL:-}" ] && echo custom; A=\${TTL:-30}`, "30"],
    ],
  );
});

test("recording a look-up or a test does not change what a script does", async () => {
  await assertRows(
    (script: string) => start(`${script}\nexec lnd $A`),
    [
      ['eval "$(echo n >> /count; echo B=1)"; A=$(cat /count)', "n"],
      ["B=1; false; [ $? = $B ] && A=failed", "failed"],
      [`n=DSN_1; case \${!n} in "") exit 1;; esac; A=\${!n}`, unknownValue("DSN_1")],
    ],
  );
});
