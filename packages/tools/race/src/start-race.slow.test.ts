import assert from "node:assert/strict";
import { test } from "node:test";
import { killAllGroups } from "@leaderlab/processes";
import { defaultMarkers } from "./model/work-lines.ts";
import { runRace } from "./run-race.ts";
import { shrinkRace } from "./shrink-race.ts";
import { type Race, startRace } from "./start-race.ts";

const worker = ["sh", "-c", "echo working=true $ETCD_ENDPOINTS; exec sleep 1000"] as const;

function getFailure(race: Race): string {
  try {
    race.neverTwo();
    return "";
  } catch (error) {
    return (error as Error).message;
  }
}

test("neverTwo passes a handover and reports an overlap", async () => {
  await using race = await startRace();
  const first = await race.run(...worker);
  const line = await first.awaitLine(/working=true 127\.0\.0\.1:\d+/);
  race.neverTwo();
  assert.equal(race.evidence, undefined);
  await first.terminate();
  const second = await race.run(...worker);
  assert.notEqual(await second.awaitLine("working=true"), line);
  race.neverTwo();
  assert.equal(race.evidence, "copies: 2, partitions: 0, handovers: 1");
  assert.throws(
    () => race.neverTwo("leading"),
    /inconclusive: no copy has ever worked: none printed leading/,
  );
  await second.partition();
  assert.match(getFailure(race), /^inconclusive: copy-2 never used its link/);
  await first.start();
  await first.awaitLine("working=true");
  // On a busy machine an overlap has to last longer to count.
  while (getFailure(race).startsWith("inconclusive")) await race.cluster.clock.sleep(20);
  assert.match(getFailure(race), /^copy-[12] and copy-[12] both work for \d+\.\d+ s/);
  assert.ok(process.listeners("exit").includes(killAllGroups));
  killAllGroups();
  await assert.rejects(first.awaitLine("working=true"), /copy-1 exited without/);
});

test("neverTwo with a single copy is repeated when the race stops", async () => {
  const checkEarly = async () => {
    const race = await startRace();
    const first = await race.run(...worker);
    await first.awaitLine("working=true");
    race.neverTwo();
    return { race, first };
  };
  const single = await checkEarly();
  await assert.rejects(single.race.stop(), /inconclusive: fewer than two copies/);
  assert.equal(single.first.isRunning, false);
  const { race, first } = await checkEarly();
  await first.kill();
  await race.run("sleep", "1000");
  await race.stop();
  assert.equal(race.evidence, "copies: 2, partitions: 0, handovers: 0");
});

test("awaitLine sees the last line of a process that has exited", async () => {
  await using race = await startRace();
  for (let count = 0; count < 5; count++) {
    const copy = await race.run("sh", "-c", "seq 9000; printf finished");
    assert.equal(await copy.awaitLine("finished"), "finished");
  }
});

test("awaitLine returns each line once, and explains a line that never comes", async () => {
  await using race = await startRace({ env: { WHAT: "no config for {name}" } });
  const copy = await race.run("sh", "-c", "echo a1; echo a2; echo $WHAT");
  assert.deepEqual([await copy.awaitLine("a"), await copy.awaitLine("a")], ["a1", "a2"]);
  await assert.rejects(copy.awaitLine("a"), {
    message:
      "copy-1 exited without printing a; its last lines:\n  a1\n  a2\n  no config for copy-1",
  });
  const silent = await race.run("sleep", "1000");
  await assert.rejects(silent.awaitLine("a", { limitMs: 10 }), {
    message: "copy-2 ran for 0.01 s without printing a; it printed nothing",
  });
  assert.equal(race.cluster.etcdEndpoints.length, 1);
});

test("a program that cannot be started is explained, and so is an unknown option", async () => {
  await using race = await startRace();
  await assert.rejects(race.run("./missing"), {
    name: "RaceError",
    message: /^there is no program/,
  });
  await assert.rejects(race.run("/dev/null"), { name: "RaceError", message: /is not executable/ });
  await assert.rejects(startRace({ members: 3 } as never), /members/);
});

test("runRace polls a copy's port and key, and shrinkRace reruns it", async () => {
  const code = `
    const call = (key) => fetch("http://{etcd}/v3/kv/put", { method: "POST", body: JSON.stringify({ key: btoa(key) }) });
    call("{name}" === "copy-1" ? "working/{name}" : "other");
    if ("{name}" === "copy-2") http.createServer((_, reply) => reply.end()).listen({port}, "127.0.0.1");
    else net.createServer((socket) => socket.destroy()).listen(0, "127.0.0.1");
    console.log("up");
  `;
  const sign = { httpPath: "/", key: "working/{name}" };
  const options = {
    program: { command: [process.execPath, "-e", code] },
    copies: 2,
    etcdMembers: 1,
    seed: 1,
    sign,
  };
  const lines: string[] = [];
  const result = await runRace(options, {
    onStage: (harness) => lines.push(`${harness.copies.length} copies`),
    onMoment: () => false,
    onLine: (copy, line) => lines.push(`${copy} ${line}`),
  });
  assert.deepEqual(
    [result.verdict, [...new Set(lines)].sort()],
    ["fail", ["0 copies", "copy-1 up", "copy-2 up"]],
  );
  const attempts: unknown[] = [];
  const onAttempt = (plan: unknown) => attempts.push(plan);
  const stopped = await shrinkRace(options, result, { onAttempt, signal: AbortSignal.abort() });
  assert.deepEqual([stopped.isTried, attempts], [false, []]);
  const broken = {
    ...options,
    program: { command: ["./missing"] },
    sign: { lines: defaultMarkers },
  };
  assert.equal((await shrinkRace(broken, result, { onAttempt })).isTried, false);
  assert.deepEqual(attempts[0], []);
  assert.deepEqual(await shrinkRace(options, result), { plan: [], isTried: true });
});
