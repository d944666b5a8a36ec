import { requireRealNextTick } from "@leaderlab/clock";
import { type ApiServer, startApiServer } from "./api/api-server.ts";
import type { LabOptions } from "./options/lab-options.ts";
import { listCertificateHosts } from "./options/listen-hosts.ts";
import type { Lab } from "./running/lab.ts";
import { type CommandContext, launchLab } from "./running/launch-lab.ts";
import type { RunningLab } from "./running/running-lab.ts";

/**
 * Starts a lab in this process, and resolves when it serves. By default it is what `leaderlab up
 * --dir` runs, in a temporary folder and on free ports: your node and a peer, alice, each with about
 * 1 BTC on chain and half of a channel of 10,000,000 satoshis. With several nodes, it has a proxy
 * that follows the leader.
 *
 * @example
 * await using lab = await startLab({ nodes: 2 });
 * const shop = await startShop(lab); // It connects with grpcHost or restUrl, cert and macaroon.
 * const invoice = await shop.createOrder();
 * await lab.node("lnd").kill();
 * await lab.counterparty.pay(invoice, { wait: true });
 */
export function startLab(options?: LabOptions): Promise<Lab>;
/** @internal Commands pass their terminal and their defaults. */
export function startLab(options: LabOptions, context: CommandContext): Promise<RunningLab>;
export async function startLab(
  options?: LabOptions,
  context?: CommandContext,
): Promise<RunningLab> {
  requireRealNextTick();
  // `array.map(startLab)` passes an index.
  return launchLab(options, serveApi, typeof context === "object" ? context : undefined);
}

async function serveApi(lab: RunningLab): Promise<ApiServer> {
  const { cluster, nodes, settings, deps } = lab;
  const { webPort, hasWeb: hasPage, apiListen: host, listen, isTransient, given } = settings;
  const dir = nodes.deps.stored?.paths.dir;
  const connection = {
    listen,
    dir,
    hosts: listCertificateHosts(settings),
    bitcoind: deps.bitcoind,
  };
  const options = {
    cluster,
    network: nodes.network,
    lab,
    clock: deps.realClock,
    hasPage,
    host,
    connection,
  };
  try {
    return await startApiServer({ ...options, port: isTransient ? 0 : webPort });
  } catch (error) {
    const isInUse = (error as NodeJS.ErrnoException).code === "EADDRINUSE";
    // Without a page or a chosen port, any port will do, so that several labs can run at once.
    if (!isInUse || hasPage || given.port !== undefined || dir !== undefined) throw error;
    return startApiServer({ ...options, port: 0 });
  }
}
