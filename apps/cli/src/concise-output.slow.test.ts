import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { startAt } from "./testing/fake-terminal.ts";

const folder = mkdtempSync(join(tmpdir(), "leaderlab-concise-"));
after(() => rmSync(folder, { recursive: true }));

/** Runs a command in a terminal of 80 columns, and checks that its output fits. */
async function run(...argv: string[]): Promise<string> {
  const { terminal, ended } = startAt(argv, { columns: 80, isStderrTty: argv[0] === "fix" });
  await ended;
  for (const line of terminal.seen.split("\n")) assert.ok(line.length <= 80, line);
  return terminal.seen.trimEnd();
}

test("a probe passes in ten lines that mention split brain, and --verbose has its tables", async () => {
  const argv = ["check", "--command", "lncli state | grep -q SERVER_ACTIVE"];
  const text = await run(...argv);
  assert.ok(text.split("\n").length <= 10, text);
  assert.match(
    text.replace(/\s+/g, " "),
    /readiness.*serving.*watchdog.*split brain.*about 1 min \(etcd outage\).*Not checked: 4 items/s,
  );
  assert.match(await run(...argv, "--verbose"), /^✓ {2}LOCKED.*^✓ graceful stop/ms);
});

test("a failure shows its consequences in one line, and no table", async () => {
  const text = await run("check", "--command", "lncli state");
  assert.match(text, /^ {2}effect: ready in WAITING_TO_START and 5 more states; several nodes/m);
  assert.match(text, / {2}timeout 1 lncli state \| grep -q SERVER_ACTIVE/);
  assert.doesNotMatch(text, /✓|≤| > |exit code/);
});

test("--verbose shows the tables of a folder too", async () => {
  const scripts = mkdtempSync(join(folder, "scripts-"));
  writeFileSync(
    join(scripts, "wait.sh"),
    "until lncli state | grep -q SERVER_ACTIVE; do sleep 1; done\n",
  );
  assert.doesNotMatch(await run("check", scripts), /LOCKED/);
  const { terminal, ended } = startAt(["check", scripts, "--verbose"]);
  await ended;
  assert.match(terminal.stdout, /✓ {2}LOCKED/);
});

test("timing fits on one screen: what to set, and then its assumptions and limits", async () => {
  const text = await run("timing");
  // A terminal has 24 rows, and the next prompt takes the one after the last line break.
  assert.ok(text.split("\n").length <= 24, text);
  assert.match(
    text,
    /^Run lnd.*ttl=180.*Worst case.*up to 5 s.*history.*Only the watchdog\s+limits a shutdown.*etcd outage of 34 s/s,
  );
  assert.doesNotMatch(text, /safe|Found no/);
});

test("timing shows the runs that --simulate asks for", async () => {
  assert.equal(
    await run("timing", "--simulate=1"),
    await run("timing", "--simulate=1", "--verbose"),
  );
});

test("timing says when a file has none of its settings", async () => {
  const path = join(folder, "lnd.conf");
  const report = async (text: string, ...flags: string[]) => {
    writeFileSync(path, text);
    const { terminal, ended } = startAt(["timing", path, "--simulate=0", ...flags]);
    assert.deepEqual(await ended, { code: 0 });
    return terminal.stdout;
  };
  for (const text of ["", "; cluster.leader-session-ttl=9\n", "[Application Options]\nalias=a\n"])
    assert.match(await report(text), /^Found no settings .* uses lnd's defaults\.\nRun lnd/);
  assert.match(await report("", "--ttl=100"), /uses your flags and lnd's defaults/);
  assert.doesNotMatch(await report("[cluster]\ncluster.leader-session-ttl=90\n"), /Found no/);
});

test("explain and fix fit the terminal", async () => {
  assert.match(await run("explain"), /^PROBE001/);
  assert.match(await run("explain", "TIME001"), /^Why$/m);
  assert.match(await run("fix", "."), /is a folder/);
});

test("timing gives each caveat once", async () => {
  const text = await run("timing", "--ttl=30");
  assert.deepEqual(text.match(/(outage of|outages below) \d+ s/g), ["outage of 12 s"]);
  assert.equal(text.match(/takeover of/g)?.length, 1);
});
