import assert from "node:assert/strict";
import type { Environment } from "../environment.ts";
import { query } from "../fenced-database.ts";
import { startStopwatch } from "../wait-for.ts";
import { Clients } from "./clients.ts";
import { readBlock } from "./guide.ts";
import { Haproxy } from "./haproxy.ts";
import type { Host } from "./host.ts";
import { HostCluster } from "./host-cluster.ts";

/** Adds a third host, replaces a leader whose machine is lost, and then removes a leader that runs. */
export async function playHosts(environment: Environment) {
  const { folder, defer } = environment;
  const { cluster, first } = await HostCluster.start(environment);
  const { hosts, database } = cluster;
  const proxy = defer(await Haproxy.create(folder));
  const clients = new Clients(folder, proxy, first);
  const runSql = (marker: string, { login }: Host) =>
    query(database.admin, readBlock("operations", marker, { lnd_3: login }));
  const seen: Record<string, unknown> = {};

  const add = async (number: number) => {
    const leader = await cluster.awaitLeader();
    const standbys = hosts.filter((one) => one !== leader);
    const host = cluster.createHost(number);
    await runSql("add_node", host);
    host.copyCertificateFrom(leader);
    await proxy.restart(hosts);
    const readSeconds = startStopwatch();
    await clients.awaitServed();
    seen["seconds from the proxy's restart until every client was served"] = readSeconds();
    await host.start();
    seen[`the problem of ${host.name} as a standby`] = (await cluster.readProblems())[host.login];
    for (const other of [...standbys, leader]) await other.restart();
    assert.equal(await cluster.payBothWays(), host);
    await clients.awaitServed();
    return host;
  };
  const remove = async (host: Host, stop: () => Promise<void>) => {
    await assert.rejects(runSql("remove_node", host), /it holds the fence/);
    await stop();
    hosts.splice(hosts.indexOf(host), 1);
    await cluster.awaitLeader();
    await runSql("remove_node", host);
    await proxy.restart(hosts);
    await cluster.payBothWays();
    await clients.awaitServed();
  };

  const third = await add(3);
  await remove(third, () => third.process.killAll());
  const fourth = await add(4);
  await remove(fourth, () => fourth.stop());
  return { ...seen, "problems at the end": await cluster.readProblems() };
}
