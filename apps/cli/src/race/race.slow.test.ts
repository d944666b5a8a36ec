import assert from "node:assert/strict";
import { once } from "node:events";
import { existsSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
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
  assert.match(err, /^ {2}copy-.* work, from [\d.]+ s on, unless one has stopped /m);
  assert.match(err, /^Looking for the fewest faults, for up to 30 s …$/m);
  assert.doesNotMatch(err, /The TTL is|stopped early|leads now/);
  assert.match(readFileSync(path, "utf8"), /"kind":"windowOpened","window":"overlap"/);
  assert.match(err, /^Expect the race to take about 5 s\.$/m);
});

test("a race with a backend and a UTF-16 template is recorded, and only a fault's name mentions etcd", async (t) => {
  const server = createServer((socket) => socket.on("error", () => {}).resume());
  await once(server.listen(0, "127.0.0.1"), "listening");
  t.after(() => server.close());
  const backend = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  const [template, path] = [join(folder, "worker.json"), join(folder, "backend.jsonl")];
  writeFileSync(template, '\ufeff{ "port": {backend-port} }', "utf16le");
  const worker = `
    import fs from "node:fs";
    import net from "node:net";
    const { port } = JSON.parse(fs.readFileSync(process.env.CONFIG, "utf8"));
    const report = () => console.log("working=true with " + process.env.PASSWORD);
    net.connect(port, "127.0.0.1").on("error", () => {}).write("hi", report);
    net.createServer().listen(0, "127.0.0.1");
  `;
  const flags = ["--copies=2", "--for=8s", "--shrink=0s", "--backend", backend, "--timeline", path];
  const config = ["--template", template, `--env=CONFIG=${template}`, "--env=PASSWORD=hunter2"];
  const { ending, out, err } = await race(...flags, ...config, ...node(worker));
  assert.deepEqual(ending, { code: 1 });
  assert.match(out, /^Skipped, because each needs control of the server: etcdDown, revoke, /m);
  assert.equal(statSync(path).mode & 0o077, 0);
  const recording = readFileSync(path, "utf8");
  const rest = out.replace("server: etcdDown,", "") + err + recording;
  assert.doesNotMatch(rest.replaceAll(folder, ""), /etcd|hunter2/i);
  const { race: recorded } = JSON.parse(recording.split("\n")[0] ?? "");
  assert.deepEqual(
    [recorded.backend.name, recorded.verdict, recorded.findings[0].title, recorded.output[0].text],
    [backend, "fail", "Split brain", "working=true with ***"],
  );
});

test("a program that crashes or exits at once is reported as such", async () => {
  const [crashed, exited] = await Promise.all([
    race("--copies=2", "--", "sh", "-c", "ulimit -c 0; kill -SEGV $$"),
    race("--copies=2", "--", "true"),
  ]);
  assert.match(crashed.err, /with SIGSEGV: it crashed/);
  assert.match(exited.err, /with exit code 0\. The program must keep running/);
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
  assert.match(
    out,
    /^Inconclusive: The race ended before these faults could take effect: partition, /m,
  );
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
    [["--faults=partition,fire", "--", "w"], "--faults takes partition, reset, slow"],
    [["--faults=cut", "--", "w"], "--faults takes partition, reset, slow"],
    [["--faults=memberDown", "--", "w"], "Pass --etcd-members 3."],
    [["--start-timeout=0s", "--", "w"], "--start-timeout takes a duration from 1s to 1h"],
    [["--backend=127.0.0.1:1", "--faults=revoke", "--", "w"], "choose from partition, reset"],
    [["--backend=127.0.0.1:1", "--faults=memberDown", "--", "w"], "choose from partition, reset"],
    [["--backend=127.0.0.1:1", "--key={name}", "--", "w"], "--key needs the built-in server"],
    [["--template", join(folder, "missing"), "--", "w"], "--template: cannot read"],
    [["--template=/dev/null", "--", "w"], "the program is never given /dev/null"],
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
  const argv = ["race", "--copies=2", "--verbose", "--", "sh", "-c", "echo hi; tail -f /dev/null"];
  const { terminal, interrupt } = startAt(argv, { clock: createRealClock(), err: onOutput });
  assert.match(await printed, /^copy-\d \| hi\n$/);
  const ended = interrupt();
  assert.equal(terminal.forced, undefined);
  assert.deepEqual(await ended, { signal: "SIGINT" });
  terminal.signal("SIGTERM");
  assert.deepEqual(terminal.forced, { signal: "SIGTERM" });
});
