import type { EtcdClient } from "@leaderlab/election";

/**
 * The etcd RPCs that an operator uses. Every method rejects with an error that has etcd's text. If
 * the endpoint has a `user`, the client logs in whenever etcd requires it.
 */
export interface EtcdAdminClient extends Pick<EtcdClient, "get" | "deleteRange" | "revoke"> {
  compact(revision: number): Promise<void>;
  /** Raises the NOSPACE alarm for the connected member, or clears it for all members. */
  setNoSpaceAlarm(isActive: boolean): Promise<void>;
  /** Adds a user, and grants it the root role. */
  addRootUser(name: string, password: string): Promise<void>;
  changePassword(name: string, password: string): Promise<void>;
  setAuthEnabled(isEnabled: boolean): Promise<void>;
  close(): void;
}
