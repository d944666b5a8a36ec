import { version } from "../../common/version.ts";
import type { Store } from "../../storage/store.ts";
import { getOnly, type HttpHandler, send } from "./exchange.ts";

/**
 * Serves /version, which reports the server, cluster and storage versions. A downgrade lowers the
 * cluster and storage versions.
 */
export function versionEndpoint(store: Store): HttpHandler {
  return getOnly((exchange) => {
    const cluster = store.applyAsServer((core) => core.clusterVersion.version);
    const versions = { etcdserver: version, etcdcluster: cluster, storage: cluster };
    send(exchange, 200, { "Content-Type": "application/json" }, JSON.stringify(versions));
  });
}
