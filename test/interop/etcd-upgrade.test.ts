/** Upgrades three real etcd members from 3.6 to 3.7 under examples/cluster/watchdog.sh. */
import assert from "node:assert/strict";
import { readFileSync, statSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { createEtcd3Client } from "@leaderlab/election-client/etcd3";
import { Election, Mutex, openSession } from "@leaderlab/election-core";
import { runToEnd } from "../harness/child-process.ts";
import { contendersWhen } from "../harness/contenders.ts";
import { startEtcdProcess } from "../harness/etcd-target.ts";
import { freePort } from "../harness/free-port.ts";
import { needs, parts } from "../harness/required-part.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";
import { EtcdCluster } from "../real-cluster/etcd-cluster.ts";
import type { EtcdMember } from "../real-cluster/etcd-member.ts";
import { pathWithEtcdctl } from "../real-cluster/guarded-process.ts";
import { clock, waitFor } from "../real-cluster/wait-for.ts";
import { prepareGuardedNodes } from "./guarded-nodes.ts";

const conf = readFileSync(new URL("../../examples/cluster/lnd.conf", import.meta.url), "utf8");
const ttl = Number(/^cluster.leader-session-ttl=(\d+)/m.exec(conf)?.[1]);
const options = {
  ...needs(parts.etcd, parts.etcdctl, parts.etcd37, parts.etcdctl37, parts.bash),
  timeout: 600_000,
};

const getPort = ({ url }: EtcdMember) => Number(new URL(url).port);

/** Returns the major and minor version that the members have agreed on. */
async function readClusterVersion({ url }: EtcdMember): Promise<string> {
  const { etcdcluster } = (await (await fetch(`${url}/version`)).json()) as { etcdcluster: string };
  return etcdcluster.replace(/\.\d+$/, "");
}

function getStream(endpoint: string) {
  return runToEnd([parts.etcdctl37.program, `--endpoints=${endpoint}`, "get", "--stream", "any"]);
}

test("a rolling upgrade from etcd 3.6 to 3.7", options, async (t) => {
  using data = temporaryFolder();
  await using etcd = await EtcdCluster.start(data.path);
  const [first, second, third] = etcd.members;
  const isOn = (version: string) => async () => (await readClusterVersion(first)) === version;
  await waitFor("the version 3.6", isOn("3.6"), 60_000);
  const { folder, campaign } = prepareGuardedNodes(t, getPort(first));
  const startNode = async (id: string, member: EtcdMember, nodeTtl: number) => {
    const env = {
      PATH: `${folder}:${pathWithEtcdctl}`,
      ETCDCTL_ENDPOINTS: etcd.members.map(({ url }) => url).join(),
      WATCHDOG_LEASE_FILE: join(folder, `${id}.lease`),
    };
    const started = await campaign(id, { ttl: nodeTtl, port: getPort(member), env });
    await waitFor(`${id}'s record`, () => statSync(env.WATCHDOG_LEASE_FILE).size > 0);
    return started;
  };
  const leader = await startNode("lnd-1", first, ttl);
  await leader.node.line(/Elected as leader/);
  const standby = await startNode("lnd-2", second, ttl);

  await t.test("causes no failover", async () => {
    const listKeys = () => etcd.say("get", "--prefix", "/leader/");
    const keys = await listKeys();
    for (const member of etcd.members) {
      await member.upgrade(parts.etcd37.program);
      await etcd.awaitQuorum();
    }
    await waitFor("the version 3.7", isOn("3.7"));
    // The running watchdogs find this etcdctl first.
    symlinkSync(parts.etcdctl37.program, join(folder, "etcdctl"));
    await etcd.awaitExpiry(ttl);
    for (const { node } of [leader, standby]) assert.equal(node.hasEnded, false, node.output);
    assert.equal(await listKeys(), keys);
    assert.doesNotMatch(standby.node.output, /Elected as leader/);
  });

  await t.test("a watchdog that started before it still hands over", async () => {
    process.kill(leader.lnd, "SIGKILL");
    await leader.node.line(/^watchdog: revoked the lease/);
    await standby.node.line(/Elected as leader/);
  });

  // With this TTL, only a watch or a handover can act before the test times out.
  const longTtl = 72_000;
  await t.test("on 3.7, the watchdog hands over after a crash", async () => {
    const crashed = await startNode("lnd-3", third, longTtl);
    await standby.node.kill("SIGTERM");
    const successor = await startNode("lnd-4", first, longTtl);
    process.kill(crashed.lnd, "SIGKILL");
    await crashed.node.line(/^watchdog: revoked the lease/);
    await successor.node.line(/Elected as leader/);
  });

  await t.test("on 3.7, the watchdog kills a frozen node whose lease is revoked", async () => {
    const { node, lnd, lease } = await startNode("lnd-5", second, longTtl);
    process.kill(lnd, "SIGSTOP");
    await etcd.say("lease", "revoke", lease);
    await node.line(/^watchdog: killed lnd: its (lease|key) is gone/);
  });

  await t.test("on 3.7, the election library elects and locks in order", async (t) => {
    const client = createEtcd3Client({ endpoints: [third.url], clock });
    t.after(() => client.close());
    const open = () => openSession(client, { clock, ttlSeconds: longTtl });
    const [older, newer] = [await open(), await open()];
    await new Election(older, "job").campaign("older");
    await new Mutex(older, "lock").lock();
    const election = new Election(newer, "job");
    const waiting = Promise.all([election.campaign("newer"), new Mutex(newer, "lock").lock()]);
    for (const name of ["job", "lock"]) await contendersWhen(client, name, 2);
    const readLeader = async () => Buffer.from((await election.leader()).kv.value).toString();
    assert.equal(await readLeader(), "older");
    await older.close();
    await waiting;
    assert.equal(await readLeader(), "newer");
    await newer.close();
  });

  await t.test("3.7 serves `etcdctl get --stream`", async () => {
    assert.equal((await getStream(first.url)).output, "any\nvalue");
  });
});

for (const program of ["ours", parts.etcd.program])
  test(`like etcd 3.6, ${program} refuses \`etcdctl get --stream\` by name`, options, async () => {
    using folder = temporaryFolder();
    const url = `http://127.0.0.1:${await freePort()}`;
    const flags = [`--listen-client-urls=${url}`, `--advertise-client-urls=${url}`];
    await using _etcd = await startEtcdProcess(flags, { cwd: folder.path }, program);
    const { code, output } = await getStream(url);
    assert.notEqual(code, 0);
    assert.match(output, /^Error: .*Unimplemented.*unknown method RangeStream for service/m);
  });
