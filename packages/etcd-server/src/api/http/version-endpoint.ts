import { version } from "../../common/version.ts";
import type { Store } from "../../storage/store.ts";
import { type HttpHandler, onGet, send } from "./exchange.ts";

/** Reports the versions of the server, its cluster and its storage; a downgrade lowers the last two. */
export function versionEndpoint(store: Store): HttpHandler {
  return onGet((exchange) => {
    const cluster = store.applyAsServer((core) => core.clusterVersion.version);
    const versions = { etcdserver: version, etcdcluster: cluster, storage: cluster };
    send(exchange, 200, { "Content-Type": "application/json" }, JSON.stringify(versions));
  });
}
