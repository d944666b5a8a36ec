import assert from "node:assert/strict";
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { Server } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, test } from "node:test";
import { isLocked, type LockOptions, lockForOwner } from "./owner-lock.ts";
import { withSocketAddress } from "./system/socket-address.ts";
import { posixOnly } from "./testing/posix-only.ts";

let folder: string;
let path: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "leaderlab-owner-lock-"));
  path = join(folder, "wallet.db");
});
afterEach(() => rmSync(folder, { recursive: true }));

/** A clock whose time passes only during a sleep. */
function createSleepClock(onSleep: (nowMs: number) => void = () => {}) {
  let nowMs = 0;
  return {
    now: () => nowMs,
    async sleep(delayMs: number) {
      nowMs += delayMs;
      onSleep(nowMs);
    },
  };
}

/** A lock that must be free. */
async function lock(options: LockOptions, file = path) {
  const got = await lockForOwner(file, options);
  assert.ok(got !== undefined, "the file has an owner");
  return got;
}

test("a file has one owner, also within a process, until it is released", async () => {
  const first = await lock({ clock: createSleepClock(), timeoutMs: 1000 });
  const clock = createSleepClock();
  assert.equal(await lockForOwner(path, { clock, timeoutMs: 3000 }), undefined);
  assert.ok(clock.now() > 2950 && clock.now() <= 3050, `after ${clock.now()} ms`);
  first.release();
  (await lock({ clock, timeoutMs: 1 })).release();
  assert.deepEqual(readdirSync(folder), []);
});

test("a process that waits gets the file once its owner releases it", async () => {
  const first = await lock({ clock: createSleepClock(), timeoutMs: 0 });
  const clock = createSleepClock((nowMs) => {
    if (nowMs > 5000) first.release();
  });
  (await lock({ clock, timeoutMs: 0 })).release();
  assert.ok(clock.now() > 5000);
});

test("of many that start at once, one at a time owns the file", async () => {
  let owners = 0;
  const own = async () => {
    // Real turns of the event loop, since the others' sockets need them.
    const clock = { now: () => 0, sleep: () => new Promise<void>((done) => setImmediate(done)) };
    const { release } = await lock({ clock, timeoutMs: 0 });
    owners += 1;
    assert.equal(owners, 1);
    await new Promise((done) => setImmediate(done));
    owners -= 1;
    release();
  };
  await Promise.all(Array.from({ length: 12 }, own));
  assert.deepEqual(readdirSync(folder), []);
});

/** Starts another process that appears to own the file. */
async function startOwner(): Promise<ChildProcess> {
  const program = `require("net").createServer().listen(process.argv[1], () => console.log("listens"))`;
  return withSocketAddress(`${path}.lock-0000000a`, async (address) => {
    const owner = spawn(process.execPath, ["-e", program, address], {
      stdio: ["ignore", "pipe", "inherit"],
    });
    await once(owner.stdout, "data");
    return owner;
  });
}

test(
  "a process keeps its file while it is frozen, and loses it when it is killed",
  posixOnly,
  async () => {
    const owner = await startOwner();
    owner.kill("SIGSTOP");
    assert.equal(
      await lockForOwner(path, { clock: createSleepClock(), timeoutMs: 500 }),
      undefined,
    );
    owner.kill("SIGKILL");
    await once(owner, "exit");
    assert.deepEqual(readdirSync(folder), ["wallet.db.lock-0000000a"]);
    (await lock({ clock: createSleepClock(), timeoutMs: 1 })).release();
    assert.deepEqual(readdirSync(folder), []);
  },
);

test("a folder whose path is too long for a socket has locks like any other", async () => {
  const deep = join(folder, "d".repeat(120));
  mkdirSync(deep);
  const options = { clock: createSleepClock(), timeoutMs: 200 };
  const first = await lock(options, join(deep, "wallet.db"));
  assert.equal(await lockForOwner(join(deep, "wallet.db"), options), undefined);
  first.release();
  assert.deepEqual(readdirSync(deep), []);
});

test(
  "a file on a file system without sockets is locked in the system's temporary folder",
  posixOnly,
  async (t) => {
    const listen = Server.prototype.listen as (
      this: Server,
      path: string,
      done: () => void,
    ) => Server;
    t.mock.method(
      Server.prototype,
      "listen",
      function (this: Server, at: string, done: () => void) {
        if (!at.includes("wallet.db")) return listen.call(this, at, done);
        return this.emit("error", Object.assign(new Error("none here"), { code: "EPERM" }));
      },
    );
    const options = { clock: createSleepClock(), timeoutMs: 200 };
    const first = await lock(options);
    assert.deepEqual(readdirSync(folder), []);
    assert.equal(await lockForOwner(path, options), undefined);
    first.release();
    (await lock(options)).release();
  },
);

test("a wait for a file ends when its signal aborts", async () => {
  const first = await lock({ clock: createSleepClock(), timeoutMs: 0 });
  const stop = new AbortController();
  const clock = createSleepClock(() => stop.abort(new Error("stopped")));
  const waiting = lockForOwner(path, { clock, timeoutMs: 0, signal: stop.signal });
  await assert.rejects(waiting, /^Error: stopped$/);
  first.release();
});

test("a lock whose folder was removed is no longer held", posixOnly, async () => {
  const first = await lock({ clock: createSleepClock(), timeoutMs: 1 });
  assert.equal(first.isHeld(), true);
  rmSync(folder, { recursive: true });
  assert.equal(first.isHeld(), false);
  mkdirSync(folder);
  (await lock({ clock: createSleepClock(), timeoutMs: 1 })).release();
  first.release();
});

test("locks work in a TMPDIR that is too long for a socket, as in Bazel or Nix", async (t) => {
  const deep = join(folder, "t".repeat(100));
  mkdirSync(deep);
  const { env } = process;
  process.env = { ...env, TMPDIR: deep };
  t.after(() => {
    process.env = env;
  });
  const options = { clock: createSleepClock(), timeoutMs: 200 };
  const [one, other] = [join(deep, "one.db"), join(deep, "other.db")];
  const locks = [await lock(options, one), await lock(options, other)];
  assert.equal(await lockForOwner(one, options), undefined);
  assert.equal(await isLocked(one), true);
  for (const { release } of locks) release();
  assert.equal(await isLocked(one), false);
  assert.deepEqual(readdirSync(deep), []);
});

test("a file name that no socket address can hold is refused by name", posixOnly, async () => {
  const options = { clock: createSleepClock(), timeoutMs: 1 };
  await assert.rejects(lockForOwner(join(folder, "n".repeat(90)), options), /shorter file name/);
});
