import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { test } from "node:test";
import { posixOnly } from "@leaderlab/files/testing";
import type { SmallestRace } from "@leaderlab/race/run";
import { readCommandLine } from "../command-line/command-line.ts";
import { raceCommandLine } from "./race-options.ts";
import { formatRepeatCommand } from "./repeat-command.ts";

function read(argv: readonly string[]) {
  const options = readCommandLine(raceCommandLine, argv);
  return options === "help" ? assert.fail() : options;
}

const format = (argv: readonly string[], smallest?: SmallestRace) =>
  formatRepeatCommand({ ...read(argv).race, seed: 7 }, smallest, {});

test("a shell turns the command that repeats a race back into the same options", posixOnly, () => {
  for (const argv of [
    ["--backend=127.0.0.1:1", "--ttl=3s", "--", "python3", "my lock.py", "{backend}", ""],
    ["--begins=/leads? (now|$)/", "--ends=it's over!", "--", "sh", "-c", 'echo "$A"\n`b` *'],
    ["--key=working/{name}", "--env=URL=redis://{etcd}/0", "--copies=2", "--for=1m", "--", "w"],
    ["--http=/leader", "--gap=1500ms", "--etcd-members=3", "--allow-freeze-overlap", "--", "w"],
    ["--real-lnd=./lnd", "--faults=partition,pause", "--", "--debuglevel=trace"],
    ["--real-lnd=./lnd"],
  ]) {
    const printed = execFileSync("sh", ["-c", `printf '%s\\0' ${format(argv)}`]);
    const words = printed.toString().split("\0").slice(0, -1);
    assert.deepEqual(words.slice(0, 4), ["npx", "--no", "leaderlab", "race"]);
    assert.deepEqual(read(words.slice(4)), read(["--seed=7", ...argv]));
  }
});

test("the command has the fewest faults only if a rerun has confirmed them", () => {
  const plan = [{ kind: "cut", afterMs: 0, lastsMs: 1 } as const];
  assert.match(format(["--", "w"], { plan, isTried: true }), / --faults=partition -- w$/);
  assert.match(format(["--", "w"], { plan, isTried: false }), / --seed=7 -- w$/);
});

test("the command masks the password after --user, but not a group's ID", () => {
  assert.match(format(["--", "etcdctl", "--user", "root:hunter2"]), / --user 'root:\*\*\*'$/);
  assert.match(format(["--", "etcdctl", "--user=root:a b"]), / '--user=root:\*\*\*'$/);
  assert.match(format(["--", "curl", "-u", "a:hunter2"]), / -u 'a:\*\*\*'$/);
  assert.match(format(["--", "docker", "run", "-u", "1000:1000"]), / -u 1000:1000$/);
  assert.match(format(["--", "redis-cli", "-u", "redis://h:1"]), / -u redis:\/\/h:1$/);
});

test("the command masks secrets", () => {
  const command = format(["--env=PASSWORD=hunter2", "--", "w", "redis://a:swordfish@{backend}"]);
  assert.match(command, / '--env=PASSWORD=\*\*\*' -- w 'redis:\/\/a:\*\*\*@\{backend\}'$/);
});
