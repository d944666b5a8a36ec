/**
 * The etcd RPCs that an operator uses. Every method rejects with an error that has etcd's text. If
 * the endpoint has a `user`, the client logs in whenever etcd requires it.
 */
export interface EtcdAdminClient {
  revokeLease(lease: bigint): Promise<void>;
  deleteKey(key: string): Promise<void>;
  /** Compacts the history up to the current revision. */
  compact(): Promise<void>;
  /** Raises the NOSPACE alarm for the connected member, or clears it for all members. */
  setNoSpaceAlarm(isActive: boolean): Promise<void>;
  /** Adds a user, and grants it the root role. */
  addRootUser(name: string, password: string): Promise<void>;
  changePassword(name: string, password: string): Promise<void>;
  setAuthEnabled(isEnabled: boolean): Promise<void>;
  close(): void;
}

/** The user that the lab creates when it enables authentication. The password is not a secret. */
export const labEtcdUser = { name: "root", password: "leaderlab" } as const;
