import type { Permission } from "./permission.ts";

/** A user, as stored. */
export interface UserRecord {
  readonly name: string;
  /** The password hash. Undefined for a user who can only authenticate with a certificate. */
  readonly passwordHash: string | undefined;
  /** Names of roles, ascending. */
  readonly roles: readonly string[];
}

/** A role, as stored. */
export interface RoleRecord {
  readonly name: string;
  /** Sorted by the first key of their ranges. */
  readonly permissions: readonly Permission[];
}

/** The contents of an auth store as JSON-compatible values. Tokens are not included. */
export interface AuthState {
  readonly isEnabled: boolean;
  readonly revision: number;
  readonly users: readonly UserRecord[];
  readonly roles: readonly RoleRecord[];
}

/** An auth store before any change. */
export const freshAuthState: AuthState = { isEnabled: false, revision: 1, users: [], roles: [] };
