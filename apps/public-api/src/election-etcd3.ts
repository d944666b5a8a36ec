/**
 * The client that connects `leaderlab/election` to an etcd.
 *
 * @module
 */

export { createEtcd3Client } from "@leaderlab/election-client/etcd3";

// The types of their arguments and results.

export type { Etcd3Client, Etcd3ClientOptions } from "@leaderlab/election-client/etcd3";
