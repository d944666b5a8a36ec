import { listCertificateHosts } from "../options/listen-hosts.ts";
import type { RunningLab } from "../running/running-lab.ts";
import { type ApiServer, startApiServer } from "./api-server.ts";

/** Serves a lab's HTTP API and page. Rejects with Node's error if it cannot listen. */
export async function serveLabApi(lab: RunningLab, isLazy: boolean): Promise<ApiServer> {
  const { cluster, nodes, settings, deps } = lab;
  const { webPort, hasWeb: hasPage, apiListen: host, listen, isTransient, given } = settings;
  const { dir } = nodes.deps;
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
    isLazy,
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
