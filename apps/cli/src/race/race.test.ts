import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { createRealClock } from "@leaderlab/clock/real";
import { runAt } from "../testing/fake-terminal.ts";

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
  const { ending, out } = await race(...flags, "--seed=3", ...node(alwaysWorks));
  assert.deepEqual(ending, { code: 1 });
  const { moments, seed, fewestFaults } = JSON.parse(out);
  assert.equal(moments[0].kind, "two");
  assert.deepEqual([seed, fewestFaults], [3, []]);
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
