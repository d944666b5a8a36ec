import assert from "node:assert/strict";
import { test } from "node:test";
import { outcomeOf } from "@leaderlab/check-model";
import { formatReports, overallOutcome } from "@leaderlab/check-report";
import { createRealClock, createSystemRandom } from "@leaderlab/clock";
import { checkSources } from "../testing/check-sources.ts";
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

test("a wait may depend on a variable that a branch gets from a function", async () => {
  const script = `#!/bin/sh
wanted() { echo SERVER_ACTIVE; }
if [ -z "$WANT" ]; then WANT=$(wanted); fi
until lncli state | grep -q "$WANT"; do sleep 1; done
`;
  assert.equal(await judge("wait.sh", script), "holds");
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
  assert.match(await judge("wait.sh", script("state")), /^could-not-run PROBE002/);
});

test("a function may give up if its caller tests for that", async () => {
  const script = `poll() {\n  for n in 1 2 3; do ${sound} && up=1 && break; sleep 1; done\n}\n[ "$(site-mode)" = lnd ] && poll && [ -n "$up" ]\n`;
  assert.equal(await judge("start.sh", script), "holds");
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
  assert.equal(await judge("start.sh", script), "could-not-run PROBE013");
});

test("a long retry loop around docker exec ends", async () => {
  const script = `#!/bin/bash\nfor n in {1..90}; do docker exec lnd lncli getinfo && break; sleep 1; done\necho started\n`;
  assert.equal(await judge("start.sh", script), "could-not-run PROBE013");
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

test("a guard before a wait is left out, but not the test after it", async () => {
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
  assert.equal(
    await judge("os/etc/systemd/system/shop.service", unit, files),
    "could-not-run PROBE013",
  );
});

test("each wait is judged by itself, unless it leads straight to another", async () => {
  const wait = (condition: string) => `until ${condition}; do sleep 1; done\n`;
  const rpcActive = "lncli state | grep -q RPC_ACTIVE";
  assert.equal(await judge("up.sh", wait(weak) + wait(sound)), "holds");
  assert.equal(
    await judge("up.sh", `${wait(weak)}lncli newaddress p2tr\n${wait(sound)}`),
    "could-not-run PROBE013",
  );
  assert.equal(await judge("up.sh", wait(rpcActive) + wait(sound)), "broken PROBE014");
  const unknown = wait("lncli state | site-filter | grep -q up");
  assert.equal(await judge("up.sh", `${wait(sound)}${unknown}`), "could-not-run");
});

test("a wait gets the variables, arguments and first result that the script gives it", async () => {
  for (const script of [
    `${sound}\nwhile [ $? != 0 ]; do sleep 1; ${sound}; done`,
    `if [ -f /site ]; then C="docker exec a lncli"; else C=lncli; fi\nuntil $C state | grep -q SERVER_ACTIVE; do sleep 1; done`,
    `${waitFunction("await", 'lncli state | grep -q "$1"')}main() { local s=SERVER_ACTIVE; await $s; }\nmain`,
  ])
    assert.equal(await judge("up.sh", script), "holds", script);
});

test("what fails after a wait is not blamed on it", async () => {
  const script = `for n in 1 2; do\n  lncli getinfo && break\n  [ $n = 2 ] && exit 1\n  sleep 1\ndone\nif [ ! -f tls.cert ]; then exit 1; fi\n`;
  assert.equal(await judge("up.sh", script), "holds");
});

test("a wait for a wallet that has to be created or unlocked need not end when lnd serves", async () => {
  for (const state of ["NON_EXISTING", "-w LOCKED"])
    assert.equal(
      await judge("init.sh", `until lncli state | grep -q ${state}; do sleep 1; done`),
      "holds",
    );
});

test("a macaroon is only said to be missing from a request that has none", async () => {
  const blames = async (text: string) => {
    const { findings } = await checkFile({ file: "a.sh", text }, { ...deps, role: "readiness" });
    return findings.some(({ message }) => message.includes("without a macaroon"));
  };
  assert.equal(await blames("curl -skf https://localhost:8080/v1/getinfo"), true);
  assert.equal(await blames("lncli getinfo | grep -q misspelt"), false);
  assert.equal(await blames("curl -sf https://localhost:8080/v1/getinfo"), false);
});

test("in a folder, a script that cannot be judged is counted, and a role applies to it", async () => {
  const sources = Object.entries({
    "wait.sh": `until ${sound}; do sleep 1; done`,
    "backup.sh": "lncli exportchanbackup --all > a && prune-backups",
    "invalid.sh": `until ${sound}; do "`,
    "liveness.sh": "lncli state | grep -q SERVER_READY",
  }).map(([file, text]) => ({ file, text, isInFolder: true }));
  const reports = await checkSources(sources, deps);
  const output = formatReports(reports, "table", { isBrief: true });
  assert.match(
    output,
    /3 scripts not checked.*\n✓ No known mistake found: 1 file checked \(1 probe\)/,
  );
  assert.doesNotMatch(JSON.stringify(reports), /run-anything/);
  assert.equal(
    overallOutcome(await checkSources(sources, { ...deps, role: "readiness" })),
    "broken",
  );
});

test("in a folder, a script that only tests whether lnd is active is a readiness probe", async () => {
  const judgeInFolder = async (text: string) => {
    const [report] = await checkSources([{ file: "a.sh", text, isInFolder: true }], deps);
    return report?.probes.map(({ role }) => `${role} ${outcomeOf(report)}`).join();
  };
  assert.equal(await judgeInFolder(sound), "readiness holds");
  assert.equal(await judgeInFolder(sound.replace("|", "| jq -r .State |")), "readiness broken");
  assert.equal(await judgeInFolder(`${sound} && lncli exportchanbackup --all`), "");
  assert.equal(
    await judgeInFolder("lncli state | grep -qE 'WAITING_TO_START|LOCKED|ACTIVE'"),
    "readiness holds",
  );
});
