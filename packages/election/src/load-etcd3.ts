import { createRequire } from "node:module";
import type * as npmEtcd3 from "etcd3";

/** etcd3's client, extended to expose its protected connection pool. */
export interface PooledClient extends npmEtcd3.Etcd3 {
  readonly withConnection: npmEtcd3.Etcd3["pool"]["withConnection"];
}

type PooledClientClass = new (options: npmEtcd3.IOptions) => PooledClient;

/**
 * Loads etcd3 on demand, because it and grpc-js take about 100 ms of CPU time to load.
 *
 * The npm package has a bundled copy, which ignores fake timers. grpc-js rejects the credentials of
 * another copy, so a caller who creates the channel gets the installed one.
 */
export function loadEtcd3(channelOptions: object = {}): PooledClientClass {
  const hasOwnChannel =
    "channelFactoryOverride" in channelOptions && !("leaderlab.bundled_grpc" in channelOptions);
  const load = createRequire(import.meta.url);
  return exposePool(hasOwnChannel ? load("etcd3") : createRequire(import.meta.url)("etcd3"));
}

function exposePool(etcd3: typeof npmEtcd3): PooledClientClass {
  return class extends etcd3.Etcd3 {
    get withConnection() {
      return this.pool.withConnection.bind(this.pool);
    }
  };
}
