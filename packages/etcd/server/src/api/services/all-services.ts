import type { Clock } from "@leaderlab/clock";
import type { Call, Implementation } from "@leaderlab/rpc";
import type { Store } from "../../storage/store.ts";
import type { Passwords } from "../auth/bcrypt-passwords.ts";
import type { TokenProvider } from "../auth/token-provider.ts";
import { createAuthService } from "./auth.ts";
import { type ClientUrlMapper, createClusterService } from "./cluster.ts";
import { createElectionService } from "./election.ts";
import { createHealthService } from "./health.ts";
import { createKvService } from "./kv.ts";
import { createLeaseService } from "./lease.ts";
import { createLocalClient } from "./local-client.ts";
import { createLockService } from "./lock.ts";
import { createMaintenanceService } from "./maintenance.ts";
import { createWatchService } from "./watch.ts";

export interface ServiceDeps {
  readonly store: Store;
  readonly clock: Clock;
  readonly maxRequestBytes: number;
  readonly tokens: TokenProvider;
  readonly passwords: Passwords;
  readonly mapClientUrls?: ClientUrlMapper | undefined;
}

/**
 * Creates all of etcd's services. The election and lock services call the others as a client would.
 */
export function createAllServices(deps: ServiceDeps): readonly Implementation[] {
  const { store, clock, maxRequestBytes } = deps;
  const baseServices = [
    createKvService(store, maxRequestBytes),
    createWatchService(store),
    createLeaseService(store),
  ];
  const connect = (call: Call) => createLocalClient(baseServices, call);
  return [
    ...baseServices,
    createClusterService(store, clock, deps.mapClientUrls),
    createMaintenanceService(store),
    createAuthService(deps),
    createElectionService(store, clock, connect),
    createLockService(store, clock, connect),
    createHealthService(),
  ];
}
