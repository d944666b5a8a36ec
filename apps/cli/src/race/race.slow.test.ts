import assert from "node:assert/strict";
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { createRealClock } from "@leaderlab/clock/real";
import { runAt, startAt } from "../testing/fake-terminal.ts";

const folder = mkdtempSync(join(tmpdir(), "leaderlab-race-"));
after(() => rmSync(folder, { recursive: true }));

const race = async (...argv: string[]) => {
  const { ending, stdout, stderr } = await runAt(["race", ...argv], { clock: createRealClock() });
  return { ending, out: stdout, err: stderr };
};
const node = (code: string) => ["--", process.execPath, "--input-type=module", "-e", code];

/** A worker that starts working first, and then takes the key whoever holds it. */
const alwaysWorks = `
  import net from "node:net";
  console.log("leads now");
  const body = JSON.stringify({ key: "bGVhZGVy", value: "bWU=" });
  await fetch("http://" + process.env.ETCD_ENDPOINTS + "/v3/kv/put", { method: "POST", body });
  net.createServer().listen(0, "127.0.0.1");
`;

test("copies that all work are reported, with exit code 1, and recorded", async () => {
  const path = join(folder, "run.jsonl");
  const flags = [
    "--for=5s",
    "--begins=/leads? now/",
    "--faults=reset",
    "--timeline",
    path,
    "--json",
  ];
  const { ending, out, err } = await race(...flags, "--seed=3", ...node(alwaysWorks));
  assert.deepEqual(ending, { code: 1 });
  const { verdict, moments, seed, fewestFaults } = JSON.parse(out);
  assert.equal(moments[0].kind, "two");
  assert.deepEqual([verdict, seed, fewestFaults], ["fail", 3, []]);
  assert.match(err, /^A copy is working\. Injecting faults with seed 3\.$/m);
  assert.match(err, /^ {2}copy-.* work, from [\d.]+ s on$/m);
  assert.match(err, /^Looking for the fewest faults, for up to 30 s …$/m);
  assert.doesNotMatch(err, /The TTL is|stopped early|leads now/);
  assert.match(readFileSync(path, "utf8"), /"kind":"windowOpened","window":"overlap"/);
});

test("a program that does not use the etcd of the race is refused", async () => {
  const { ending, out, err } = await race(
    "--for=1s",
    "--json",
    ...node(
      'import net from "node:net"; console.log("working=true"); net.createServer().listen(0, "127.0.0.1");',
    ),
  );
  assert.deepEqual(ending, { code: 2 });
  assert.match(err, /none has written to the etcd of this race.*ETCD_ENDPOINTS/);
  assert.equal(JSON.parse(out).verdict, "inconclusive");
});

test("a race that is too short exits with 2, and a full disk does not lose its report", {
  skip: !existsSync("/dev/full"),
}, async () => {
  const onlyFirstWorks = `
    import net from "node:net";
    await fetch("http://" + process.env.ETCD_ENDPOINTS + "/v3/kv/put", { method: "POST", body: '{"key":"YQ=="}' });
    if (process.env.LAB_NAME === "copy-1") console.log("working=true");
    net.createServer().listen(0, "127.0.0.1");
  `;
  const flags = ["--copies=2", "--for=1s", "--timeline=/dev/full"];
  const signals = ["--begins=working=true", "--key=working/{name}"];
  const { ending, out } = await race(...flags, ...signals, ...node(onlyFirstWorks));
  assert.match(out, /^Warning: --key shows only /m);
  assert.deepEqual(ending, { code: 2 });
  assert.match(out, /^Inconclusive: The race ended before these faults could take effect: cut, /m);
  assert.match(out, /^Warning: The timeline was not saved: .*ENOSPC/m);
});

test("a program that always fails is shown with its last lines", async () => {
  const { ending, err } = await race("--", "sh", "-c", "echo no config file; exit 3");
  assert.deepEqual(ending, { code: 2 });
  assert.match(
    err,
    /every copy exited before it started working, with exit code 3\n.*\n +no config file/,
  );
});

test("bad input is rejected with a hint", async () => {
  const refused = [
    [[], "expected a program after --, such as -- ./worker"],
    [["--copies=1", "--", "w"], "--copies takes a whole number from 2 to 20"],
    [["--key=leader", "--", "w"], "--key takes a key with the copy's name, such as working/{name}"],
    [["--http=8080", "--", "w"], "--http takes a path such as /leader"],
    [["--ends=x", "--", "w"], "--ends needs --begins"],
    [["--faults=cut,fire", "--", "w"], "--faults takes cut, reset, slow"],
    [["--faults=memberAway", "--", "w"], "Pass --etcd-members 3."],
    [["--start-timeout=0s", "--", "w"], "--start-timeout takes a duration from 1s to 1h"],
    [["--env=URL", "--", "w"], "--env takes NAME=TEXT"],
    [
      ["--", join(folder, "missing")],
      `there is no program ${join(folder, "missing")}: give its path, such as ./worker`,
    ],
  ] as const;
  for (const [argv, message] of refused) {
    const { ending, err } = await race(...argv);
    assert.deepEqual(ending, { code: 2 }, message);
    assert.ok(err.includes(message), err);
  }
});

test("Ctrl-C ends a race by that signal, and a second one ends the process at once", async () => {
  let onOutput = (_text: string): unknown => undefined;
  const printed = new Promise<string>((resolve) => {
    onOutput = (text) => text.includes("|") && resolve(text);
  });
  const argv = ["race", "--copies=2", "--output", "--", "sh", "-c", "echo hi; tail -f /dev/null"];
  const { terminal, interrupt } = startAt(argv, { clock: createRealClock(), err: onOutput });
  assert.match(await printed, /^copy-\d \| hi\n$/);
  const ended = interrupt();
  assert.equal(terminal.forced, undefined);
  assert.deepEqual(await ended, { signal: "SIGINT" });
  terminal.signal("SIGTERM");
  assert.deepEqual(terminal.forced, { signal: "SIGTERM" });
});
