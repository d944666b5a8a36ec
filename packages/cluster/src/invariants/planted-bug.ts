import type { Etcd } from "@leaderlab/etcd-core";
import type { EtcdConnection } from "@leaderlab/lnd-sim";
import type { InvariantName } from "../timeline/invariant-table.ts";

/** An intentional bug, so that tests can check that it is found. Users cannot enable it. */
export interface PlantedBug {
  /** The bug, as a sentence. */
  readonly name: string;
  /** The invariant that it violates. */
  readonly breaks: InvariantName;
  /** Wraps the core of each process of etcd. */
  readonly spoilEtcd?: (core: Etcd) => Etcd;
  /** Wraps the connection of each node to etcd. */
  readonly spoilConnection?: (connection: EtcdConnection) => EtcdConnection;
}
