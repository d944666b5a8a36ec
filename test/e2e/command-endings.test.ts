import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, openSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { freePorts } from "../harness/lab-command.ts";
import { leaderlab, leaderlabBin } from "../harness/leaderlab.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

const timeout = 180_000;

test("a playground whose output is no longer read keeps serving, and exits on request", {
  timeout,
}, async ({ signal }) => {
  using folder = temporaryFolder();
  const env = { ...process.env, TMPDIR: folder.path };
  const args = [leaderlabBin, "up", "--json", "--nodes", "1", ...freePorts];
  const up = spawn(process.execPath, args, { env, signal, stdio: ["ignore", "pipe", "inherit"] });
  const ended = once(up, "exit");
  const [first] = await once(up.stdout, "data");
  up.stdout.pause();
  const { webUrl } = JSON.parse(String(first).split("\n")[0] ?? "");
  // Produce more events than the pipe and the process's output buffer can hold.
  for (let count = 0; count < 1500; count++) {
    const body = JSON.stringify({ blockHeight: count });
    const headers = { "Content-Type": "application/json" };
    const url = `${webUrl}api/nodes/lnd-1/knobs`;
    assert.equal((await fetch(url, { method: "PATCH", headers, body })).status, 200);
  }
  up.kill("SIGTERM");
  assert.deepEqual(await ended, [0, null]);
  assert.deepEqual(readdirSync(folder.path), []);
});

test("a killed playground's keys and passwords are removed by the next start", {
  timeout,
}, async ({ signal }) => {
  using folder = temporaryFolder();
  const options = { env: { TMPDIR: folder.path }, signal };
  const args = ["up", "--no-web", "--json", "--nodes", "1", ...freePorts];
  await using first = leaderlab(args, options);
  await first.line(/"kind":"ready"/);
  await first.kill("SIGKILL");
  const left = readdirSync(folder.path);
  assert.equal(left.length, 1);
  await using second = leaderlab(args, options);
  await second.line(/"kind":"ready"/);
  assert.equal(existsSync(join(folder.path, left[0] ?? "")), false);
});

test("an unusable path is reported on one line, with the command's own exit code", {
  timeout,
}, async ({ signal }) => {
  using folder = temporaryFolder();
  const file = join(folder.path, "file");
  writeFileSync(file, "kept");
  const nowhere = join(file, "nowhere");
  const cases: readonly (readonly [number, readonly string[]])[] = [
    [1, ["up", "--no-web", ...freePorts]],
    [2, ["up", "--no-web", "--timeline", nowhere, ...freePorts]],
    [2, ["sim", "--for", "36s", "--timeline", nowhere]],
    [2, ["scenario", "run", "killed-leader", "--runtime", "sockets"]],
  ];
  for (const [code, args] of cases) {
    const env = args.includes("--timeline") ? {} : { TMPDIR: nowhere };
    const command = leaderlab(args, { env, signal });
    assert.equal((await command.ended).code, code, args.join(" "));
    assert.match(command.output, /^leaderlab \w+: .*nowhere.*$/, "one line");
  }
  assert.equal(readFileSync(file, "utf8"), "kept");
});

test("output that does not fit on the disk is an error", {
  skip: !existsSync("/dev/full") && "this system has no /dev/full",
  timeout,
}, async ({ signal }) => {
  const stdio = ["ignore", openSync("/dev/full", "w"), "pipe"] as const;
  const explain = spawn(process.execPath, [leaderlabBin, "explain"], { signal, stdio: [...stdio] });
  const said = explain.stderr?.setEncoding("utf8").toArray();
  assert.deepEqual(await once(explain, "exit"), [1, null]);
  assert.match(
    (await said)?.join("") ?? "",
    /^leaderlab: the output cannot be written: ENOSPC.*\n$/,
  );
});
