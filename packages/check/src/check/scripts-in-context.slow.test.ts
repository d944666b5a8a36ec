import assert from "node:assert/strict";
import { test } from "node:test";
import { createRealClock, createSystemRandom } from "@leaderlab/clock";
import { outcomeOf } from "../model/check-report.ts";
import { checkFile } from "./project/check-paths.ts";

const deps = { clock: createRealClock(), random: createSystemRandom(), hasNoScenarios: true };

const check = (file: string, text: string, files: { readonly [path: string]: string } = {}) =>
  checkFile({ file, text }, { ...deps, readFile: (path) => files[path] });

/** Returns the outcome and the findings, except those about style. */
async function judge(...args: Parameters<typeof check>): Promise<string> {
  const report = await check(...args);
  const findings = report.findings.filter(({ rule }) => rule !== "PROBE010" && rule !== "PROBE017");
  return [outcomeOf(report), ...findings.map(({ rule }) => rule)].join(" ");
}

const sound = "lncli state | grep -q SERVER_ACTIVE";
const weak = "nc -z lnd 10009";
const waitFunction = (name: string, condition: string) =>
  `${name}() {\n  until ${condition}; do sleep 1; done\n}\n`;

test("each wait of a function library is checked, although nothing calls it", async () => {
  const serving = waitFunction("await_node", sound);
  assert.equal(await judge("lib.sh", serving), "holds");
  const report = await check("lib.sh", waitFunction("await_port", weak) + serving);
  assert.deepEqual(
    report.findings.map(({ rule, position }) => [rule, position?.line]),
    [["PROBE013", 2]],
  );
});

test("a test with nested quotes does not misplace the commands after it", async () => {
  const guard = `[[ "$(who 2>/dev/null | awk '{print $1}')" != "0" ]] || exit 1\n`;
  const library = `${guard}${waitFunction("await_port", weak)}idle() {\n  [[ "$n" == "0" ]]\n}\n`;
  const { findings } = await check("lib.sh", library);
  assert.deepEqual(
    findings.map(({ position }) => position?.line),
    [3],
  );
});

test("a wait is checked by itself when it needs an argument", async () => {
  const script = (filter: string) =>
    `#!/bin/sh\nuntil curl -sk "https://$1:8080/v1/state" | grep -q ${filter}; do sleep 2; done\n`;
  assert.equal(await judge("wait.sh", script("SERVER_ACTIVE")), "holds");
  assert.match(await judge("wait.sh", script("state")), /^broken/);
});

test("a function that gives up is inconclusive by itself, since its caller may stop the script", async () => {
  const script = `poll() {\n  for n in 1 2 3; do ${sound} && up=1 && break; sleep 1; done\n}\n[ "$(site-mode)" = lnd ] && poll && [ -n "$up" ]\n`;
  assert.equal(await judge("start.sh", script), "could-not-run");
});

test("functions of a sourced file are followed, and fixes never land on the source command", async () => {
  const script = `#!/bin/bash\n. "$(dirname "$0")/lib/node.sh"\nawait_lnd\n`;
  const library = (condition: string) => ({ "lib/node.sh": waitFunction("await_lnd", condition) });
  assert.equal(await judge("up.sh", script, library(sound)), "holds");
  const { findings } = await check("up.sh", script, library("lncli state | grep -q RPC_ACTIVE"));
  assert.deepEqual(
    findings.map(({ rule, position, edits }) => [rule, position?.line, edits]),
    [["PROBE014", 2, undefined]],
  );
});

test("a wait for lnd's files alone is a warning", async () => {
  const wait = 'while [ ! -e "$KEY" ]; do sleep 3; done\n';
  const script = `#!/bin/sh\nKEY=/srv/$NODE/admin.macaroon\n${wait}`;
  assert.equal(await judge("run.sh", `${script}exec shop\n`), "holds PROBE022");
  assert.equal(await judge("run.sh", `${script}until ${sound}; do sleep 1; done\n`), "holds");
});

test("a prompt does not hide that a script continues after giving up", async () => {
  const script = `#!/bin/bash\nset -e\nif ! lncli getinfo; then read -rp "Unlock it, then press Enter"; fi\nfor n in 1 2 3; do lncli getinfo && break; sleep 1; done\necho started\n`;
  assert.equal(await judge("start.sh", script), "broken PROBE013");
});

test("a long retry loop around docker exec ends", async () => {
  const script = `#!/bin/bash\nfor n in {1..90}; do docker exec lnd lncli getinfo && break; sleep 1; done\necho started\n`;
  assert.equal(await judge("start.sh", script), "broken PROBE013");
});

test("lncli is followed through a project's own name for docker compose", async () => {
  assert.equal(await judge("wait.sh", `until dc exec -T lnd ${sound}; do sleep 1; done`), "holds");
});

test("a script whose loops wait for something else is not a wait for lnd", async () => {
  const script = `#!/bin/sh\nuntil disk-ready; do sleep 1; done\nlncli getinfo\nsite-check || exit 1\n`;
  assert.equal((await check("deploy.sh", script)).isEmpty, true);
});

test("a sound wait is not broken by a later one for coins, which a lab node lacks", async () => {
  const script = `#!/bin/sh\ncli() { lncli "$@"; }\nuntil ${sound}; do sleep 1; done\nn=0\nuntil cli walletbalance | grep -q 12345; do\n  n=$((n + 1)); [ $n -gt 2 ] && exit 1\n  sleep 1\ndone\n`;
  assert.equal(await judge("fund.sh", script), "holds");
});

test("skipping a guard leaves the function that the wait gives up with", async () => {
  const script = `#!/bin/sh\nquit() { exit 1; }\n[ -f site.env ] || quit\nfor n in 1 2; do ${sound} && up=1 && break; sleep 1; done\n[ -n "\${up:-}" ] || quit\necho started\n`;
  assert.equal(await judge("start.sh", script), "holds");
});

test("a script that fails before its loop has not got past it", async () => {
  const script = `#!/bin/sh\nset -e\nlncli getinfo >/dev/null\nuntil ${sound}; do sleep 1; done\n`;
  assert.equal(await judge("start.sh", script), "holds");
});

test("CMD-SHELL runs only its first string, as in Docker", async () => {
  const compose = `services:\n  lnd:\n    image: lightninglabs/lnd\n    command: --bitcoin.regtest\n    healthcheck:\n      test: [CMD-SHELL, lncli, state]\n`;
  const report = await check("compose.yaml", compose);
  assert.equal(outcomeOf(report), "broken");
  assert.match(report.notices.map(({ message }) => message).join(), /CMD-SHELL's first string/);
});

test("the word for in a comment does not make a service's command a wait", async () => {
  const compose = `services:\n  fund:\n    image: tools\n    command:\n      - sh\n      - -c\n      - |\n        # Wait for a moment.\n        lncli newaddress p2tr\n`;
  assert.deepEqual((await check("compose.yaml", compose)).probes, []);
});

test("a HEALTHCHECK is followed through an entrypoint that runs its arguments", async () => {
  const files = { "enter.sh": '#!/bin/sh\nchown lnd /data\nexec gosu lnd "$@"\n' };
  const dockerfile = (command: string) =>
    `FROM lightninglabs/lnd\nCOPY enter.sh /usr/local/bin/enter\nHEALTHCHECK CMD enter ${command}\n`;
  assert.equal(await judge("Dockerfile", dockerfile(sound), files), "holds");
  assert.equal(await judge("Dockerfile", dockerfile("lncli state"), files), "broken PROBE002");
});

test("a unit in a copy of a root file system finds its wait script there", async () => {
  const unit = "[Service]\nExecStartPre=/opt/wait_for_lnd.sh\nExecStart=/opt/shop\n";
  const files = { "../../../opt/wait_for_lnd.sh": `until ${weak}; do sleep 1; done\n` };
  assert.equal(await judge("os/etc/systemd/system/shop.service", unit, files), "broken PROBE013");
});
