import type { AuthState } from "./auth-records.ts";
import type { Permission } from "./permission.ts";

/** The hash that a password is compared with, and the revision at which it was read. */
export interface PasswordToCheck {
  readonly passwordHash: string;
  readonly authRevision: number;
}

/** etcd's name for an auth proposal; AuthStatus has none. */
export type AuthOperation =
  | "Authenticate"
  | "AuthEnable"
  | "AuthDisable"
  | "AuthUserAdd"
  | "AuthUserDelete"
  | "AuthUserChangePassword"
  | "AuthUserGrantRole"
  | "AuthUserGet"
  | "AuthUserList"
  | "AuthUserRevokeRole"
  | "AuthRoleAdd"
  | "AuthRoleGrantPermission"
  | "AuthRoleGet"
  | "AuthRoleList"
  | "AuthRoleRevokePermission"
  | "AuthRoleDelete";

/**
 * Manages users, roles and permissions. While auth is enabled, every method except `passwordOf` and
 * `authenticate` requires the root role, and otherwise throws `invalidAuthToken`, `userNameEmpty`,
 * `userNotFound` or `permissionDenied`. Users may always query their own roles and permissions.
 * Every request counts as a proposal, including reads. Password hashes are opaque strings.
 */
export interface Auth {
  readonly isEnabled: boolean;
  /** Increases with every change; starts at 1. */
  readonly revision: number;

  /** Throws `rootUserNotFound` and `rootRoleNotGranted`. */
  enable(): void;
  disable(): void;
  status(): { readonly isEnabled: boolean; readonly revision: number };

  /**
   * Returns the hash against which to verify a user's password. This is not a proposal. Throws
   * `authNotEnabled`, `authFailed` for an unknown user, or `passwordOfNoPasswordUser`.
   */
  passwordOf(userName: string): PasswordToCheck;
  /**
   * Logs in a user whose password has been verified, and returns the current auth revision.
   * `secret` is the random part of a token that all members must store (see `EtcdOptions.onLogin`).
   * Throws `authNotEnabled` or `authFailed`.
   */
  authenticate(userName: string, secret?: string): number;

  /** An undefined hash creates a user without a password. Throws `userNameEmpty` and `userExists`. */
  addUser(name: string, passwordHash: string | undefined): void;
  /** Throws `userNotFound`, and `invalidAuthManagement` for root while auth is on. */
  deleteUser(name: string): void;
  /**
   * Has no effect on a user without a password. Throws `userNotFound`, and
   * `passwordOfNoPasswordUser` if the hash is undefined because it could not be decoded.
   */
  changePassword(name: string, passwordHash: string | undefined): void;
  /** Returns a user's roles. Users may read their own. Throws `userNotFound`. */
  rolesOf(userName: string): readonly string[];
  userNames(): readonly string[];
  /** Throws `userNotFound` and `roleNotFound`; the root role need not exist. */
  grantRole(userName: string, roleName: string): void;
  /** Throws `userNotFound`, `roleNotGranted`, and `invalidAuthManagement` for root's own role while auth is on. */
  revokeRole(userName: string, roleName: string): void;

  /** Throws `roleNameEmpty` and `roleExists`. */
  addRole(name: string): void;
  /** Throws `roleNotFound`, and `invalidAuthManagement` for root while auth is on. */
  deleteRole(name: string): void;
  /** Returns a role's permissions. Users may query their own roles. Throws `roleNotFound`. */
  permissionsOf(roleName: string): readonly Permission[];
  roleNames(): readonly string[];
  /** Throws `permissionNotGiven`, `invalidAuthManagement` for a range without keys, and `roleNotFound`. */
  grantPermission(roleName: string, permission: Permission | undefined): void;
  /** Throws `roleNotFound` and `permissionNotGranted`. */
  revokePermission(roleName: string, range: Pick<Permission, "key" | "rangeEnd">): void;

  /** Exports the auth state, without tokens. Requires no permission. */
  exportState(): AuthState;
  /** Imports an exported state and invalidates all tokens. */
  importState(state: AuthState): void;
}
