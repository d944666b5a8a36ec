import type { Environment } from "../environment.ts";
import { playCertificate } from "./play-certificate.ts";
import { playReplacedMember, playUpgradedEtcd } from "./play-etcd.ts";
import { playFailedMigration } from "./play-failed-migration.ts";
import { playHosts } from "./play-hosts.ts";

/** The procedures of docs/guides/operations.md. Each runs once, on a new node. */
export const operations: Record<string, (environment: Environment) => Promise<object>> = {
  "certificate-renewed": playCertificate.bind(undefined, false),
  "certificate-expired": playCertificate.bind(undefined, true),
  "hosts-changed": playHosts,
  "etcd-member-replaced": playReplacedMember,
  "etcd-upgraded": playUpgradedEtcd,
  "migration-failed": playFailedMigration.bind(undefined, "repeated"),
  "migration-skipped": playFailedMigration.bind(undefined, "skipped"),
};
