import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { createRealClock } from "@leaderlab/clock/real";
import { runAt, startAt } from "../testing/fake-terminal.ts";
import { type FinishedRace, raceJson, renderRace } from "./race-report.ts";

const folder = mkdtempSync(join(tmpdir(), "leaderlab-race-"));
after(() => rmSync(folder, { recursive: true }));

const race = async (...argv: string[]) => {
  const { ending, stdout, stderr } = await runAt(["race", ...argv], { clock: createRealClock() });
  return { ending, out: stdout, err: stderr };
};
const node = (code: string) => ["--", process.execPath, "--input-type=module", "-e", code];

/** Every copy takes the key, whoever has it. */
const alwaysWorks = `
  import net from "node:net";
  const body = JSON.stringify({ key: "bGVhZGVy", value: "bWU=" });
  await fetch("http://" + process.env.ETCD_ENDPOINTS + "/v3/kv/put", { method: "POST", body });
  console.log("leads now");
  net.createServer().listen(0, "127.0.0.1");
`;

test("copies that all work are reported, with exit code 1, and recorded", async () => {
  const path = join(folder, "run.jsonl");
  const flags = [
    "--for=2s",
    "--begins=/leads? now/",
    "--faults=reset",
    "--timeline",
    path,
    "--json",
  ];
  const { ending, out, err } = await race(...flags, "--seed=3", ...node(alwaysWorks));
  assert.deepEqual(ending, { code: 1 });
  const { moments, seed, fewestFaults } = JSON.parse(out);
  assert.equal(moments[0].kind, "two");
  assert.deepEqual([seed, fewestFaults], [3, []]);
  assert.match(err, /^A copy works; now things break \(seed 3\)\.$/m);
  assert.match(err, /^ {2}copy-.* work, from [\d.]+ s on$/m);
  assert.match(err, /^Looking for the fewest faults, for up to 30 s …$/m);
  assert.doesNotMatch(err, /Its leases live|ended early|leads now/);
  assert.match(readFileSync(path, "utf8"), /"kind":"windowOpened","window":"overlap"/);
});

test("a program that does not use the etcd of the race is refused", async () => {
  const { ending, err } = await race(
    ...node(
      'import net from "node:net"; console.log("working=true"); net.createServer().listen(0, "127.0.0.1");',
    ),
  );
  assert.deepEqual(ending, { code: 2 });
  assert.match(err, /none has written to the etcd of this race.*ETCD_ENDPOINTS/);
});

test("a program that always fails is shown with its last lines", async () => {
  const { ending, err } = await race("--", "sh", "-c", "echo no config file; exit 3");
  assert.deepEqual(ending, { code: 2 });
  assert.match(err, /every copy ended before it worked, with exit code 3\n.*\n +no config file/);
});

test("bad input is answered with what is valid", async () => {
  const refused = [
    [[], "expected a program after --, such as -- ./worker"],
    [["--copies=1", "--", "w"], "--copies takes a whole number from 2 to 20"],
    [["--key=leader", "--", "w"], "--key takes a key with the copy's name, such as working/{name}"],
    [["--http=8080", "--", "w"], "--http takes a path such as /leader"],
    [["--ends=x", "--", "w"], "--ends needs --begins"],
    [["--faults=cut,fire", "--", "w"], "--faults takes cut, reset, slow"],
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

const cut = { kind: "cut", target: "a", fromMs: 2000, toMs: undefined } as const;
const two = { kind: "two", copies: ["a", "b"], fromMs: 3000, toMs: 13_250 } as const;

function finished(result: Partial<FinishedRace["result"]>, smallest?: FinishedRace["smallest"]) {
  const times = { ranMs: 200_000, ttlMs: 3000, lateMs: 0, longestGapMs: 0 };
  const whole = { moments: [], faults: [cut], plan: [], events: [], ...times, ...result };
  return { seed: 7, copies: 2, result: whole, smallest };
}

test("a race without a bad moment proves nothing, and even less when a twentieth of it was late", () => {
  assert.match(
    renderRace(finished({ lateMs: 9999 })),
    /^2 copies for 200\.0 s, 1 fault, leases of 3 s, seed 7\nTwo copies never .*\nNo run can prove/,
  );
  assert.match(
    renderRace(finished({ lateMs: 10_000, faults: [], ttlMs: undefined })),
    /^2 copies for 200\.0 s, 0 faults, no leases, seed 7\nThis machine was busy/,
  );
});

test("each bad moment is reported with its cause, and with the fewest faults that repeat it", () => {
  const moments = [{ ...two, fromMs: 1000, toMs: 1500 }, two];
  assert.deepEqual(renderRace(finished({ moments })).split("\n").slice(1), [
    "  1.0 s  a and b both work, for 0.50 s  no fault before it",
    "  3.0 s  a and b both work, for 10.25 s  a was cut off from etcd at 2.0 s",
    "",
  ]);
  const again = "\nAgain: leaderlab race --seed 7 --faults cut …";
  const planned = { kind: "cut", afterMs: 0, lastsMs: 1 } as const;
  for (const [count, isTried, end] of [
    [0, true, "It takes no fault at all."],
    [1, true, `One fault is enough: cut${again}`],
    [2, true, `2 faults are enough: cut, cut${again}`],
    [1, false, `The faults before it: cut${again}`],
  ] as const) {
    const text = renderRace(finished({ moments }, { plan: Array(count).fill(planned), isTried }));
    assert.ok(text.endsWith(`s\n${end}\n`), text);
  }
  const { version, moments: shown, fewestFaults } = JSON.parse(raceJson(finished({ moments })));
  assert.deepEqual(
    [version, shown[0].cause, shown[1].cause.kind, fewestFaults],
    [1, null, "cut", null],
  );
});
