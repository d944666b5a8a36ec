import assert from "node:assert/strict";
import { X509Certificate } from "node:crypto";
import { readFileSync } from "node:fs";
import { userInfo } from "node:os";
import { join } from "node:path";
import type { Environment } from "../environment.ts";
import { clock, waitFor } from "../wait-for.ts";
import { Clients } from "./clients.ts";
import { readBlock, runBlock } from "./guide.ts";
import { Haproxy } from "./haproxy.ts";
import type { Host } from "./host.ts";
import { HostCluster } from "./host-cluster.ts";

const readCertificate = ({ lndDir }: Host) =>
  new X509Certificate(readFileSync(join(lndDir, "tls.cert")));

/**
 * Renews a certificate that lnd has generated, behind a proxy that verifies it. With `isExpired`,
 * the certificate expires first, and a standby restarts. Otherwise, the new one is renewed too.
 */
export async function playCertificate(isExpired: boolean, environment: Environment) {
  const { folder: cwd, defer } = environment;
  const lifetime = `--tlscertduration=${isExpired ? "2m" : "696h"}`;
  const { cluster, first, second } = await HostCluster.start(environment, [lifetime]);
  const { hosts } = cluster;
  const proxy = defer(await Haproxy.create(cwd));
  const clients = new Clients(cwd, proxy, first);
  const trust = async (file: string) => {
    clients.trust(join(cwd, file));
    await proxy.restart(hosts, clients.certFile);
  };
  const renew = async (awaitClients: () => Promise<void>) => {
    await runBlock(readBlock("operations", "openssl req"), { cwd });
    await runBlock(readBlock("operations", "> both.cert"), { cwd });
    await trust("both.cert");
    await cluster.restartAll(async ({ lndDir }) => {
      await awaitClients();
      const values = { "-o lnd": `-o ${userInfo().uid}`, "/home/lnd/.lnd": lndDir };
      await runBlock(readBlock("operations", "sudo install -o", values), { cwd });
    });
    await clients.awaitServed();
    await trust("new.cert");
    await clients.awaitServed();
    assert.deepEqual(await clients.listAlerts(hosts), []);
  };

  await proxy.restart(hosts);
  const seen: Record<string, unknown> = { "alerts before": await clients.listAlerts(hosts) };
  if (isExpired) {
    const expiryMs = Date.parse(readCertificate(first).validTo);
    await waitFor("the expiry", () => clock.unixNow() > expiryMs + 1000);
    seen["the leader is active"] = await first.isActive();
    seen["clients that are served"] = await clients.call();
    await second.restart();
    seen["a restarted node has a certificate of its own"] =
      readCertificate(second).fingerprint !== readCertificate(first).fingerprint;
    seen["alerts once it has expired"] = await clients.listAlerts(hosts);
    await renew(async () => {});
  } else {
    for (let round = 0; round < 2; round++) await renew(() => clients.awaitServed());
  }
  await (await cluster.awaitLeader()).restart();
  await cluster.payBothWays();
  await clients.awaitServed();
  return { ...seen, "clients after one more failover": await clients.call() };
}
