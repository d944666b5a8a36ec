import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { createRealClock } from "@leaderlab/clock/real";
import { posixOnly } from "@leaderlab/files/testing";
import { defaultMarkers } from "../model/work-lines.ts";
import { runRace } from "../run-race.ts";
import { startRace } from "../start-race.ts";
import { LeaseOwners } from "./lease-owners.ts";
import { startLiveHarness } from "./live-harness.ts";

test(
  "each copy gets its own rendered templates and ports, and keeps them when it restarts",
  posixOnly,
  async () => {
    const text = "{name} {port} {port-2} {port-3} {other} {template}";
    const templates = [
      { path: "conf/app.yml", text },
      { path: "b.yml", text: "{port-2}" },
    ];
    await using race = await startRace({ templates, env: { SECOND: "b.yml" } });
    const script = 'echo "$(cat "$0") $(echo "$1" | cut -d= -f2) $(cat "$SECOND")"';
    const run = () => race.run("sh", "-c", script, "conf/app.yml", "--config=conf/app.yml");
    const [first, second] = [await run(), await run()];
    const lines = [await first.awaitLine("copy"), await second.awaitLine("copy")];
    for (const line of lines)
      assert.match(line, /^(copy-\d) \d+ (\d+) \d+ \{other\} (\S+\/\1\/app\.yml) \3 \2$/);
    assert.equal(new Set(lines.flatMap((line) => line.split(" ").slice(1, 4))).size, 6);
    await first.kill();
    await first.start();
    assert.match(await first.awaitLine("copy"), /^copy-1 \d+ (\d+) .* \1$/);
  },
);

test("a program that cannot start is reported with the real cause", posixOnly, async (t) => {
  const folder = mkdtempSync(join(tmpdir(), "leaderlab-programs-"));
  t.after(() => rmSync(folder, { recursive: true }));
  await using race = await startRace();
  const run = (content: string) => {
    writeFileSync(join(folder, "worker"), content, { mode: 0o755 });
    return race.run(join(folder, "worker"));
  };
  await assert.rejects(run("#! /no/python3 -u\n"), /needs the interpreter \/no\/python3, which/);
  await assert.rejects(run("#!/bin/sh\r\n"), /has CRLF line endings/);
  await assert.rejects(race.run(folder), /is a folder/);
  await assert.rejects(race.run("echo", "{backend}"), /Pass --backend/);
  await assert.rejects(startRace({ backend: "redis://:secret@localhost:1" }), {
    message: /^the backend must be HOST:PORT(?!.*secret)/,
  });
});

test("a daemon whose parent has exited is frozen and killed with its copy", {
  skip: process.platform !== "linux",
}, async () => {
  await using race = await startRace();
  const copy = await race.run(
    "sh",
    "-c",
    "(setsid sh -c 'echo pid $$; exec sleep 1000' &); echo orphaned; exec sleep 1000",
  );
  const clock = createRealClock();
  while (copy.output.length < 2) await clock.sleep(5);
  const pid = (await copy.awaitLine("pid")).split(" ")[1];
  const readState = () => {
    try {
      return readFileSync(`/proc/${pid}/stat`, "utf8").split(" ")[2];
    } catch {
      return "Z";
    }
  };
  // A process has no environment while it executes another program, so it could not be found.
  while (!readFileSync(`/proc/${pid}/stat`, "utf8").includes("(sleep) S")) await clock.sleep(5);
  copy.pause();
  while (readState() !== "T") await clock.sleep(5);
  await copy.kill();
  while (readState() !== "Z") await clock.sleep(5);
});

test(
  "a reset in flight lets the server execute the request, and spares a connection without one",
  posixOnly,
  async (t) => {
    const requests: string[] = [];
    const server = createServer((socket) => {
      socket.on("error", () => {}).write("hello");
      socket.on("data", (bytes) => requests.push(String(bytes)) && socket.write("done"));
    });
    await once(server.listen(0, "127.0.0.1"), "listening");
    t.after(() => server.close());
    const backend = `127.0.0.1:${(server.address() as AddressInfo).port}`;
    const harness = await startLiveHarness({ backend, etcdMembers: 1, clock: createRealClock() });
    t.after(() => harness.close());
    const copy = await harness.addCopy({ command: ["echo", "{backend-port}"] });
    const printed = new Promise<void>((resolve) => copy.onChange(resolve));
    await Promise.all([copy.start(), printed]);
    let resets = 0;
    copy.resetRequests(() => resets++);
    const client = connect(Number(copy.lines[0]?.text), "127.0.0.1");
    await once(client, "data");
    assert.equal(resets, 0);
    client.write("renew");
    await assert.rejects(once(client, "data"), { code: "ECONNRESET" });
    assert.deepEqual([requests, resets], [["renew"], 1]);
  },
);

test("etcd can fail the requests of a single copy", posixOnly, async (t) => {
  const harness = await startLiveHarness({ etcdMembers: 1, clock: createRealClock() });
  t.after(() => harness.close());
  const addCopy = async () => {
    const copy = await harness.addCopy({ command: ["echo", "http://{etcd}/v3/kv/range"] });
    await Promise.all([new Promise<void>((resolve) => copy.onChange(resolve)), copy.start()]);
    return copy;
  };
  const [first, second] = [await addCopy(), await addCopy()];
  const request = { method: "POST", body: '{"key":"YQ=="}', headers: { connection: "close" } };
  const getStatuses = () =>
    Promise.all(
      [first, second].map(async ({ lines }) => (await fetch(lines[0]?.text ?? "", request)).status),
    );
  const undo = await first.failRequests();
  assert.deepEqual(await getStatuses(), [503, 200]);
  await undo();
  assert.deepEqual(await getStatuses(), [200, 200]);
});

test("a program is not blamed for idling once its backend has gone away", posixOnly, async (t) => {
  const sockets: Socket[] = [];
  const server = createServer((socket) => sockets.push(socket.on("error", () => {}).resume()));
  await once(server.listen(0, "127.0.0.1"), "listening");
  const stopServer = () => {
    server.close();
    for (const socket of sockets) socket.destroy();
  };
  t.after(stopServer);
  const code = `
    const socket = net.connect({backend-port}, "127.0.0.1").on("error", () => {});
    socket.on("close", () => console.log("working=false"));
    socket.write("hi", () => "{name}" === "copy-1" && console.log("working=true"));
    net.createServer().listen(0, "127.0.0.1");
  `;
  const options = {
    backend: `127.0.0.1:${(server.address() as AddressInfo).port}`,
    program: { command: [process.execPath, "-e", code] },
    copies: 2,
    etcdMembers: 1,
    seed: 1,
    sign: { lines: defaultMarkers },
    longestGapMs: 200,
    plan: [{ kind: "slow", afterMs: 60_000, lastsMs: 0 }],
  } as const;
  await assert.rejects(runRace(options, { onWork: stopServer }), /no longer accepts connections/);
});

test("a lease belongs to the first copy that sends its ID as a number, in JSON or in protobuf", () => {
  const owners = new LeaseOwners();
  const send = (name: string, bytes: Buffer) =>
    owners.watch({
      name,
      addToxic: ({ changeBytes }: { changeBytes(bytes: Buffer): Buffer }) => changeBytes(bytes),
    } as never);
  send("standby", Buffer.from("job/7587 job/300"));
  send("a", Buffer.from('{"ID":"7587"} {"ID":"99"}'));
  send("b", Buffer.from([0x08, 0xac, 0x02, 99]));
  assert.deepEqual(
    [7587n, 300n, 99n, 5555n].map((id) => owners.find(id)),
    ["a", "b", "a", undefined],
  );
});
