/** Runs examples/cluster/watchdog.sh on three real etcd members, one of which fails. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { statSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { describe, type TestContext, test } from "node:test";
import { needs, parts } from "../harness/required-part.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";
import { EtcdCluster } from "../real-cluster/etcd-cluster.ts";
import { type EtcdMember, memberFaults } from "../real-cluster/etcd-member.ts";
import { GuardedProcess, pathWithEtcdctl } from "../real-cluster/guarded-process.ts";
import { clock, waitFor } from "../real-cluster/wait-for.ts";

const shortTtl = 20;
/** With this TTL the watchdog checks the lease every 21 s, so only a watch can see a revocation in time. */
const longTtl = 1200;

async function setUp(t: TestContext, role: "leader" | "follower") {
  const folder = temporaryFolder();
  const etcd = await EtcdCluster.start(folder.path);
  const nodes: GuardedProcess[] = [];
  t.after(async () => {
    await Promise.all(nodes.map((node) => node.kill()));
    await etcd[Symbol.asyncDispose]();
    folder[Symbol.dispose]();
  });
  const leader = await etcd.findLeader();
  const [follower = assert.fail(), healthy = assert.fail()] = etcd.members.filter(
    (member) => member !== leader,
  );
  const sick = role === "leader" ? leader : follower;
  const others = etcd.members.filter((member) => member !== sick);
  const env = { ETCDCTL_ENDPOINTS: [sick, ...others].map(({ url }) => url).join() };
  const grant = async (ttl: number) =>
    (await etcd.say("lease", "grant", `${ttl}`)).split(" ")[1] ?? assert.fail();

  // lnd's image has BusyBox's commands.
  const busybox = execFileSync("which", [parts.busybox.program], { encoding: "utf8" }).trim();
  // Debian's build lacks flock.
  for (const name of ["timeout", "sleep", "awk", "cat", "head", "ls", "stat"])
    symlinkSync(busybox, join(folder.path, name));
  const withBusybox = { PATH: `${folder.path}:${pathWithEtcdctl}` };

  const standIn = join(folder.path, "lnd");
  symlinkSync("/bin/bash", standIn);
  const toLeaseFile = (id: string) => join(folder.path, `${id}.lease`);

  /** Starts a stand-in for lnd, which has no key yet. */
  const start = async (moreEnv = {}) => {
    const id = `lnd-${nodes.length}`;
    const connect = `exec 5<> /dev/tcp/127.0.0.1/${new URL(healthy.url).port}`;
    const script = `${connect}; echo started; exec sleep 600`;
    const command = [standIn, "-c", script, `--cluster.id=${id}`];
    const handover = { WATCHDOG_LEASE_FILE: toLeaseFile(id) };
    const node = new GuardedProcess(id, command, { ...env, ...handover, ...moreEnv });
    nodes.push(node);
    await node.line(/^started$/);
    return node;
  };

  /** Creates a node's key, and renews its lease through one member, as lnd does. */
  const createKey = async (node: GuardedProcess, member: EtcdMember, ttl: number) => {
    const lease = await grant(ttl);
    member.etcdctl.start(["lease", "keep-alive", lease]);
    await etcd.say("put", `/leader//${lease}`, node.name, `--lease=${lease}`);
    assert.equal((await node.awaitKey()).lease, lease);
    return { node, lease };
  };
  const campaign = async (member: EtcdMember, ttl: number, moreEnv = {}) =>
    createKey(await start(moreEnv), member, ttl);

  /** Revokes a lease, and checks the time from the start of the attempt that etcd accepted. */
  const revoke = (name: string, { node, lease }: Awaited<ReturnType<typeof campaign>>) =>
    t.test(`${name} is killed within 2 s of its revocation`, async (t) => {
      const command = ["lease", "revoke", "--command-timeout=500ms", lease];
      let revokedMs = 0;
      await waitFor("the revocation", async () => {
        if (node.killReason !== undefined) return true;
        revokedMs = clock.now();
        const { code, stderr } = await healthy.etcdctl.run(command);
        return code === 0 || /not found/.test(stderr);
      });
      await node.line(/killed lnd/);
      const delayMs = Math.round(clock.now() - revokedMs);
      t.diagnostic(`killed after ${delayMs} ms`);
      assert.ok(delayMs < 2000, `killed after ${delayMs} ms:\n${node.output}`);
      // During a fault, etcd may not confirm the revocation in the half second after the key's deletion.
      assert.match(node.killReason ?? "", /^its (lease|key) is gone$/);
    });
  return {
    etcd,
    sick,
    healthy,
    grant,
    start,
    createKey,
    campaign,
    revoke,
    withBusybox,
    toLeaseFile,
  };
}

const options = {
  ...needs(parts.etcd, parts.etcdctl, parts.bash, parts.busybox, parts.strace),
  timeout: 1_200_000,
  concurrency: 2,
};

describe("the watchdog on three members", options, () => {
  for (const role of ["leader", "follower"] as const) {
    for (const fault of memberFaults) {
      test(`etcd's ${role} fails: ${fault}`, async (t) => {
        const { etcd, sick, healthy, grant, campaign, revoke, withBusybox, toLeaseFile } =
          await setUp(t, role);
        const [live, ownLive] = [await campaign(healthy, shortTtl), await campaign(sick, shortTtl)];
        const [early, own] = [await campaign(healthy, longTtl), await campaign(sick, longTtl)];
        const remainingAtKill = ownLive.node.line(/killed lnd/).then(
          () => etcd.readRemaining(ownLive.lease),
          () => undefined,
        );

        await sick.inject(fault);
        await revoke("as the fault begins, a node", early);
        await etcd.awaitQuorum();
        const unrenewed = await grant(1.5 * shortTtl);
        await revoke("a node on that member", own);
        const newcomer = await campaign(healthy, shortTtl);
        const late = await campaign(healthy, longTtl, withBusybox);
        await t.test(
          "a crashed node's lease is revoked without a wait for that member",
          async () => {
            const { node, lease } = await campaign(healthy, longTtl, withBusybox);
            await waitFor("its record", () => statSync(toLeaseFile(node.name)).size > 0);
            const crashedMs = clock.now();
            process.kill(node.findChildren().lnd, "SIGKILL");
            await node.line(/^watchdog: revoked/);
            // A call to a sick member times out after 5 s.
            assert.ok(clock.now() - crashedMs < 5000, node.output);
            assert.equal(await etcd.readRemaining(lease), undefined);
          },
        );
        const write = await sick.etcdctl.run(["put", "--command-timeout=2s", "any", "value"]);
        assert.notEqual(write.code, 0, "the fault has no effect");
        await waitFor("1.5 TTLs", async () => (await etcd.readRemaining(unrenewed)) === undefined);
        await revoke("later, a node with BusyBox", late);

        await t.test("healthy nodes live, whether they started before or during the fault", () => {
          for (const { node } of [live, newcomer])
            assert.equal(node.killReason, undefined, node.output);
        });
        await t.test(
          "a node on that member is killed just before its lease expires, if it does",
          async (t) => {
            const { node, lease } = ownLive;
            if (node.killReason === undefined) {
              t.diagnostic("its lease was still renewed");
              return assert.notEqual(await etcd.readRemaining(lease), undefined);
            }
            assert.match(node.killReason, /^no renewal/);
            const seconds = await remainingAtKill;
            assert.ok(
              seconds !== undefined && seconds <= 4,
              `${seconds} s were left:\n${node.output}`,
            );
          },
        );
      });
    }
  }

  test("a member that catches up does not pass off a predecessor's key as the node's", async (t) => {
    const { etcd, sick, healthy, grant, start, createKey } = await setUp(t, "leader");
    await sick.inject("stopped");
    await etcd.awaitQuorum();
    const ids = ["lnd-0", "lnd-1", "lnd-2", "lnd-3"];
    for (const id of ids) {
      const lease = await grant(longTtl);
      await etcd.say("put", `/leader//${lease}`, id, `--lease=${lease}`);
      await etcd.say("lease", "revoke", lease);
    }
    const nodes = await Promise.all(ids.map(() => start()));
    await etcd.awaitQuorum();
    sick.resume();
    await etcd.awaitQuorum();
    for (const node of nodes) await createKey(node, healthy, longTtl);
  });

  test("the watches recover from an outage of all members", async (t) => {
    const { etcd, healthy, campaign, revoke } = await setUp(t, "leader");
    const nodes = [
      await campaign(healthy, 180),
      await campaign(healthy, 180),
      await campaign(healthy, 180),
    ];
    for (const member of etcd.members) await member.inject("down");
    // After about 50 s, gRPC's backoff is longer than the rest of this test.
    for (let check = 0; check < 12; check++) await nodes[0]?.node.nextLine(/cannot read from/);
    for (const member of etcd.members) await member.restart();
    await etcd.awaitQuorum();
    await etcd.awaitExpiry(5);
    for (const node of nodes) await revoke(node.node.name, node);
    for (const { node } of nodes) assert.equal(node.killReason, "its lease is gone");
  });
});
