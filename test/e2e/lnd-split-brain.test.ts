import assert from "node:assert/strict";
import { join } from "node:path";
import { describe, test } from "node:test";
import { createSystemRandom } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { startStandaloneLink } from "@leaderlab/cluster-faults/links";
import { createEtcd3Client } from "@leaderlab/election-client/etcd3";
import type { TestProcess } from "../harness/child-process.ts";
import { startEtcdProcess, targetName } from "../harness/etcd-target.ts";
import { freePort } from "../harness/free-port.ts";
import { contending, type LndCommand, startLndCommand } from "../harness/lnd-command.ts";
import { rest, statesUntil } from "../harness/lnd-peer.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

const timeout = 240_000;
/** Long enough that a stall of the machine expires no lease. The tests mostly wait, side by side. */
const ttlSeconds = 12;
const active = '{"state":"SERVER_ACTIVE"}';
const clock = createRealClock();

interface TestEnvironment {
  readonly folder: string;
  readonly port: number;
  readonly signal: AbortSignal;
}

/**
 * Starts an etcd that can restart with its data. Ours keeps its data only after a graceful stop.
 */
function startEtcd({ folder, port, signal }: TestEnvironment): Promise<TestProcess> {
  const url = `http://127.0.0.1:${port}`;
  const flags = [
    `--data-dir=${join(folder, "etcd")}`,
    ...(targetName === "ours" ? ["--snapshot-on-exit"] : []),
    `--listen-client-urls=${url}`,
    `--advertise-client-urls=${url}`,
    "--max-txn-ops=16384",
  ];
  return startEtcdProcess(flags, { cwd: folder, signal });
}

/**
 * Starts a node that campaigns with this ID, checks its leadership every `checkSeconds`, and
 * unlocks its wallet automatically.
 */
async function startNode(
  env: TestEnvironment,
  id: string,
  checkSeconds: number,
  moreFlags: readonly string[] = [],
): Promise<LndCommand> {
  const flags = [
    ...contending(`127.0.0.1:${env.port}`),
    "--noseedbackup",
    "--debuglevel=debug",
    `--cluster.id=${id}`,
    `--cluster.leader-session-ttl=${ttlSeconds}`,
    `--healthcheck.leader.interval=${checkSeconds}s`,
    ...moreFlags,
  ];
  const node = await startLndCommand(env.folder, flags, { signal: env.signal });
  await node.process.line(/Starting leadership campaign/);
  return node;
}

const stateOf = async (node: LndCommand) => (await rest(node, "/v1/state")).body;

/** Waits until this many nodes have their keys in the election. */
async function untilQueued({ port, signal }: TestEnvironment, nodes: number): Promise<void> {
  const client = createEtcd3Client({ endpoints: [`127.0.0.1:${port}`], clock });
  const range = { key: Buffer.from("e/"), rangeEnd: Buffer.from("e0") };
  try {
    while ((await client.get(range, signal)).kvs.length < nodes) await clock.sleep(50, signal);
  } finally {
    client.close();
  }
}

async function createEnvironment(folder: string, signal: AbortSignal): Promise<TestEnvironment> {
  return { folder, port: await freePort(), signal };
}

describe(`lnd does not watch its session: two leaders, or none, on ${targetName}`, {
  timeout,
  concurrency: true,
}, () => {
  test("a leader paused for longer than its TTL serves alongside the new one until its health check stops it", async ({
    signal,
  }) => {
    using folder = temporaryFolder();
    const at = await createEnvironment(folder.path, signal);
    await using _etcd = await startEtcd(at);
    await using first = await startNode(at, "lnd-1", 50);
    await statesUntil(first, "SERVER_ACTIVE");
    await using second = await startNode(at, "lnd-2", 60);
    await untilQueued(at, 2);
    process.kill(first.process.pid, "SIGSTOP");
    await statesUntil(second, "SERVER_ACTIVE");
    process.kill(first.process.pid, "SIGCONT");
    assert.deepEqual([await stateOf(first), await stateOf(second)], [active, active]);
    assert.deepEqual(await first.process.ended, { code: 15, signal: null });
    const said = first.process.output;
    const lines = [
      "[DBG] SRVR: Not the current leader",
      "[CRT] SRVR: Health check: leader status failed after 1 calls",
      "[INF] SRVR: Sending request for shutdown",
      "[INF] LTND: Received shutdown request.",
      "[INF] LTND: Shutting down...",
    ];
    assert.deepEqual(
      lines.map((line) => said.indexOf(line)).toSorted((a, b) => a - b),
      lines.map((line) => said.indexOf(line)),
    );
    assert.equal(
      lines.every((line) => said.includes(line)),
      true,
      said,
    );
    assert.equal(await stateOf(second), active);
  });

  test("two nodes with the same ID both believe that they lead, because the check compares only IDs", async ({
    signal,
  }) => {
    using folder = temporaryFolder();
    const at = await createEnvironment(folder.path, signal);
    await using _etcd = await startEtcd(at);
    // The pause must not time out a check that is under way.
    const longTimeout = ["--healthcheck.leader.timeout=4m"];
    await using first = await startNode(at, "twin", 2, longTimeout);
    await statesUntil(first, "SERVER_ACTIVE");
    await using second = await startNode(at, "twin", 2, longTimeout);
    await untilQueued(at, 2);
    process.kill(first.process.pid, "SIGSTOP");
    await statesUntil(second, "SERVER_ACTIVE");
    process.kill(first.process.pid, "SIGCONT");
    await clock.sleep(5_000); // Two health checks per node.
    assert.deepEqual([await stateOf(first), await stateOf(second)], [active, active]);
  });

  test("a leader partitioned from etcd serves alongside the new one until its health check and database time out", async ({
    signal,
  }) => {
    using folder = temporaryFolder();
    const at = await createEnvironment(folder.path, signal);
    await using _etcd = await startEtcd(at);
    await using link = await startStandaloneLink({
      name: { from: "lnd-1", to: "etcd" },
      listen: { host: "127.0.0.1", port: 0 },
      to: { host: "127.0.0.1", port: at.port },
      control: { host: "127.0.0.1", port: 0 },
      clock,
      random: createSystemRandom(),
    });
    await using first = await startNode({ ...at, port: link.address.port }, "lnd-1", 45);
    await statesUntil(first, "SERVER_ACTIVE");
    await using second = await startNode(at, "lnd-2", 60);
    await untilQueued(at, 2);
    await link.inject({ kind: "blackhole", link: "lnd-1:etcd" });
    await statesUntil(second, "SERVER_ACTIVE");
    assert.deepEqual([await stateOf(first), await stateOf(second)], [active, active]);
    await first.process.line(/\[CRT\] SRVR: Health check: leader status failed after 1 calls/);
    assert.equal(await stateOf(first), active);
    assert.deepEqual(await first.process.ended, { code: 15, signal: null });
    assert.match(
      first.process.output,
      /\[ERR\] LTND: Leader elector failed to resign: context deadline exceeded/,
    );
    assert.equal(await stateOf(second), active);
  });

  test("an etcd outage shorter than the TTL changes nothing", async ({ signal }) => {
    using folder = temporaryFolder();
    const at = await createEnvironment(folder.path, signal);
    const etcd = await startEtcd(at);
    // Long enough for the restart of a real etcd on a busy machine.
    const ttl = 30;
    const flags = [`--cluster.leader-session-ttl=${ttl}`];
    await using first = await startNode(at, "lnd-1", 120, flags);
    await statesUntil(first, "SERVER_ACTIVE");
    await using second = await startNode(at, "lnd-2", 120, flags);
    await untilQueued(at, 2);
    await etcd.kill("SIGTERM");
    await using _again = await startEtcd(at);
    await clock.sleep(1.5 * ttl * 1000);
    assert.equal(await stateOf(first), active);
    assert.equal(await stateOf(second), '{"state":"WAITING_TO_START"}');
  });

  test("a longer etcd outage makes the follower lead without a key, and then both nodes exit", async ({
    signal,
  }) => {
    using folder = temporaryFolder();
    const at = await createEnvironment(folder.path, signal);
    const etcd = await startEtcd(at);
    await using first = await startNode(at, "lnd-1", 75);
    await statesUntil(first, "SERVER_ACTIVE");
    await using second = await startNode(at, "lnd-2", 15);
    await untilQueued(at, 2);
    await etcd.kill("SIGTERM");
    await clock.sleep((ttlSeconds + 3) * 1000);
    await using _again = await startEtcd(at);
    await statesUntil(second, "SERVER_ACTIVE");
    assert.equal(await stateOf(first), active);
    assert.deepEqual(await second.process.ended, { code: 15, signal: null });
    assert.deepEqual(await first.process.ended, { code: 15, signal: null });
  });
});
