import type { Etcd } from "@leaderlab/etcd-core";
import type { EtcdConnection } from "@leaderlab/lnd-node";
import type { InvariantName } from "../timeline/invariant-table.ts";

/**
 * A deliberate bug, used by tests to verify that the invariant checks catch it. Not available to
 * users.
 */
export interface PlantedBug {
  /** A description of the bug. */
  readonly name: string;
  /** The invariant that it violates. */
  readonly breaks: InvariantName;
  /** Introduces the bug by wrapping the state machine of each etcd process. */
  readonly spoilEtcd?: (core: Etcd) => Etcd;
  /** Introduces the bug by wrapping each node's etcd connection. */
  readonly spoilConnection?: (connection: EtcdConnection) => EtcdConnection;
}
