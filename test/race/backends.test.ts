import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";
import { fileURLToPath } from "node:url";
import { startRace } from "@leaderlab/race";
import { type RaceOptions, runRace, usualLines } from "@leaderlab/race/run";
import { TestProcess } from "../harness/child-process.ts";
import { freePort } from "../harness/free-port.ts";
import { type RealPostgres, startRealPostgres } from "../harness/real-postgres.ts";
import { needs, parts } from "../harness/required-part.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";
import { untilCaughtMs } from "./try-seeds.ts";

const timeout = 300_000;
const worker = (name: string) =>
  fileURLToPath(new URL(`workers/backends/${name}`, import.meta.url));
const folder = temporaryFolder();
let redisServer: TestProcess | undefined;
let postgresServer: RealPostgres | undefined;
after(async () => {
  await redisServer?.kill("SIGKILL");
  await postgresServer?.[Symbol.asyncDispose]();
  folder[Symbol.dispose]();
});

function race(backend: string, command: readonly string[], options: Partial<RaceOptions>) {
  const defaults = { copies: 2, etcdMembers: 1, seed: 1, ttlMs: 3000, sign: { lines: usualLines } };
  const isFaulty = command.includes("--faulty");
  return runRace(
    { ...defaults, backend, program: { command }, ...options },
    { onMoment: () => !isFaulty },
  );
}

describe("backends", { concurrency: 2 }, () => {
  describe("Redis", { ...needs(parts.redis, parts.anyPython), concurrency: 3 }, () => {
    let address = "";
    const command = (...args: string[]) => [
      "python3",
      worker("redis_lock.py"),
      "{backend}",
      ...args,
    ];
    before(async () => {
      const port = String(await freePort());
      const flags = ["--bind", "127.0.0.1", "--port", port, "--save", "", "--dir", folder.path];
      redisServer = new TestProcess([parts.redis.program, ...flags]);
      await redisServer.line(/Ready to accept connections/);
      address = `127.0.0.1:${port}`;
    });

    test("a worker that stops by its own clock passes", { timeout }, async () => {
      const { verdict, evidence, moments } = await race(address, command("right"), {
        kinds: ["cut", "reset", "halfOpen", "kill", "revoke"],
      });
      assert.deepEqual([verdict, evidence.missing, moments], ["pass", [], []]);
      assert.deepEqual(evidence.skippedFaults, [
        { name: "revoke", reason: "needs control of the server" },
      ]);
    });

    test("a worker that waits to be told is caught in a partition", { timeout }, async () => {
      const { moments } = await race(address, command("wrong", "--faulty"), {
        kinds: ["cut"],
        durationMs: untilCaughtMs,
      });
      assert.equal(moments[0]?.kind, "two");
    });

    test("a copy that bypasses its link makes neverTwo inconclusive", { timeout }, async () => {
      await using manual = await startRace({ backend: address });
      const first = await manual.run("python3", worker("redis_lock.py"), address, "direct");
      await first.awaitLine("working=true");
      await first.kill();
      const second = await manual.run("python3", worker("redis_lock.py"), "{backend}", "direct");
      await second.awaitLine("working=true");
      assert.throws(() => manual.neverTwo(), {
        message: /^inconclusive: copy-1 worked without ever using its link to the backend[^\n]*$/,
      });
      assert.throws(() => manual.cluster, /has no cluster/);
    });
  });

  describe("Postgres", { ...needs(parts.postgres), concurrency: 2 }, () => {
    let address = "";
    const url = "postgres://lab@{backend}/postgres";
    const command = (...args: string[]) => [
      process.execPath,
      worker("advisory-lock.mjs"),
      url,
      ...args,
    ];
    before(async () => {
      postgresServer = await startRealPostgres(folder.path);
      address = new URL(postgresServer.dsn).host;
    });

    test("a worker that checks its session passes", { timeout }, async () => {
      const { verdict, evidence, moments } = await race(address, command("1"), {
        kinds: ["reset", "halfOpen", "kill"],
      });
      assert.deepEqual([verdict, evidence.missing, moments], ["pass", [], []]);
    });

    test("a worker that waits for an error is caught by a half-open connection", {
      timeout,
    }, async () => {
      const { moments } = await race(address, command("2", "--faulty"), {
        kinds: ["halfOpen"],
        durationMs: untilCaughtMs,
      });
      assert.equal(moments[0]?.kind, "two");
    });
  });
});
