import { EtcdError } from "../common/errors.ts";
import {
  type AuthState,
  freshAuthState,
  type RoleRecord,
  type UserRecord,
} from "./auth-records.ts";
import { compareNames } from "./compare-names.ts";
import { isGrantable, type Permission } from "./permission.ts";
import { RangePermissions } from "./range-permissions.ts";

/** Auth cannot be enabled without this user. */
const rootUser = "root";
/** The role that may do everything, whatever is granted to it. */
const rootRole = "root";
/** The permission that is reported for the root role. */
const rootPermission: Permission = { type: "readWrite", key: "", rangeEnd: "\0" };

/** Called when the tokens of a user, or of all users (undefined), become invalid. */
export type OnLoginsEnd = (userName: string | undefined) => void;

/**
 * Stores users, roles and permissions, without checking who the caller is. Every change increments
 * the auth revision, by which outdated tokens are recognized.
 *
 * Mirrors: authStore in etcd server/auth/store.go.
 */
export class AuthStore {
  readonly #onLoginsEnd: OnLoginsEnd;
  readonly #users = new Map<string, UserRecord>();
  readonly #roles = new Map<string, RoleRecord>();
  /** Merged permissions by user name. Computed on demand, and cleared by every change. */
  readonly #permissionCache = new Map<string, RangePermissions>();
  #isEnabled = false;
  #revision = freshAuthState.revision;

  constructor(onLoginsEnd: OnLoginsEnd) {
    this.#onLoginsEnd = onLoginsEnd;
  }

  get isEnabled(): boolean {
    return this.#isEnabled;
  }

  get revision(): number {
    return this.#revision;
  }

  /**
   * Enables auth without changing the revision. Throws `rootUserNotFound` and `rootRoleNotGranted`.
   */
  enable(): void {
    if (this.#isEnabled) return;
    const root = this.#users.get(rootUser);
    if (root === undefined) throw new EtcdError("rootUserNotFound");
    if (!root.roles.includes(rootRole)) throw new EtcdError("rootRoleNotGranted");
    this.#isEnabled = true;
  }

  disable(): void {
    if (!this.#isEnabled) return;
    this.#isEnabled = false;
    this.#changed();
    this.#onLoginsEnd(undefined);
  }

  /** Throws `userNameEmpty` and `userExists`. */
  addUser(name: string, passwordHash: string | undefined): void {
    if (name === "") throw new EtcdError("userNameEmpty");
    if (this.#users.has(name)) throw new EtcdError("userExists");
    this.#users.set(name, { name, passwordHash, roles: [] });
    this.#changed();
  }

  /** Throws `invalidAuthManagement` for root while auth is on, and `userNotFound`. */
  deleteUser(name: string): void {
    if (this.#isEnabled && name === rootUser) throw new EtcdError("invalidAuthManagement");
    this.requireUser(name);
    this.#users.delete(name);
    this.#changed();
    this.#onLoginsEnd(name);
  }

  /**
   * Replaces a password hash. For a user without a password, only the revision changes. Throws
   * `userNotFound`, and `passwordOfNoPasswordUser` if the hash is undefined because it could not be
   * decoded.
   */
  changePassword(name: string, passwordHash: string | undefined): void {
    const user = this.requireUser(name);
    if (user.passwordHash !== undefined) {
      if (passwordHash === undefined) throw new EtcdError("passwordOfNoPasswordUser");
      this.#users.set(name, { ...user, passwordHash });
    }
    this.#changed();
    this.#onLoginsEnd(name);
  }

  /**
   * Grants a role. The revision stays the same if the user already has it. Throws `userNotFound`
   * and `roleNotFound`.
   */
  grantRole(userName: string, roleName: string): void {
    const user = this.requireUser(userName);
    if (roleName !== rootRole) this.requireRole(roleName);
    if (user.roles.includes(roleName)) return;
    const roles = [...user.roles, roleName].sort(compareNames);
    this.#users.set(userName, { ...user, roles });
    this.#changed();
  }

  /** Throws `invalidAuthManagement` for root's own role while auth is on, `userNotFound` and `roleNotGranted`. */
  revokeRole(userName: string, roleName: string): void {
    if (this.#isEnabled && userName === rootUser && roleName === rootRole) {
      throw new EtcdError("invalidAuthManagement");
    }
    const user = this.requireUser(userName);
    if (!user.roles.includes(roleName)) throw new EtcdError("roleNotGranted");
    this.#users.set(userName, withoutRole(user, roleName));
    this.#changed();
  }

  /** Throws `roleNameEmpty` and `roleExists`. */
  addRole(name: string): void {
    if (name === "") throw new EtcdError("roleNameEmpty");
    if (this.#roles.has(name)) throw new EtcdError("roleExists");
    this.#roles.set(name, { name, permissions: [] });
    this.#changed();
  }

  /**
   * Also revokes the role from its users. Throws `invalidAuthManagement` for the root role while auth is on, and
   * `roleNotFound`.
   */
  deleteRole(name: string): void {
    if (this.#isEnabled && name === rootRole) throw new EtcdError("invalidAuthManagement");
    this.requireRole(name);
    this.#roles.delete(name);
    for (const user of this.#users.values()) {
      if (user.roles.includes(name)) this.#users.set(user.name, withoutRole(user, name));
    }
    this.#changed();
  }

  /**
   * Grants a permission. As in etcd, only the first existing permission with the same start key is
   * compared: it is replaced if its range is identical. Otherwise the new permission is inserted in
   * key order, so a range can appear twice. Throws `permissionNotGiven`, `roleNotFound`, or
   * `invalidAuthManagement` for an invalid range.
   */
  grantPermission(roleName: string, permission: Permission | undefined): void {
    if (permission === undefined) throw new EtcdError("permissionNotGiven");
    if (!isGrantable(permission)) throw new EtcdError("invalidAuthManagement");
    const role = this.requireRole(roleName);
    const permissions = [...role.permissions];
    const first = permissions.findIndex(({ key }) => key >= permission.key);
    const existing = permissions[first];
    if (existing?.key === permission.key && existing.rangeEnd === permission.rangeEnd) {
      permissions[first] = permission;
    } else {
      const next = permissions.findIndex(({ key }) => key > permission.key);
      permissions.splice(next < 0 ? permissions.length : next, 0, permission);
    }
    this.#roles.set(roleName, { ...role, permissions });
    this.#changed();
  }

  /** Revokes every permission on exactly that range. Throws `roleNotFound` and `permissionNotGranted`. */
  revokePermission(roleName: string, range: Pick<Permission, "key" | "rangeEnd">): void {
    const role = this.requireRole(roleName);
    const permissions = role.permissions.filter(
      ({ key, rangeEnd }) => key !== range.key || rangeEnd !== range.rangeEnd,
    );
    if (permissions.length === role.permissions.length) throw new EtcdError("permissionNotGranted");
    this.#roles.set(roleName, { ...role, permissions });
    this.#changed();
  }

  user(name: string): UserRecord | undefined {
    return this.#users.get(name);
  }

  /** Throws `userNotFound`. */
  requireUser(name: string): UserRecord {
    const user = this.#users.get(name);
    if (user === undefined) throw new EtcdError("userNotFound");
    return user;
  }

  /** Throws `roleNotFound`. */
  requireRole(name: string): RoleRecord {
    const role = this.#roles.get(name);
    if (role === undefined) throw new EtcdError("roleNotFound");
    return role;
  }

  /**
   * Returns a role's permissions. The root role always reports full access. Throws `roleNotFound`.
   */
  permissionsOf(roleName: string): readonly Permission[] {
    const { permissions } = this.requireRole(roleName);
    return roleName === rootRole ? [rootPermission] : permissions;
  }

  /** Names, ascending. */
  userNames(): string[] {
    return [...this.#users.keys()].sort(compareNames);
  }

  /** Names, ascending. */
  roleNames(): string[] {
    return [...this.#roles.keys()].sort(compareNames);
  }

  /** Whether a user may do everything. */
  isRoot(user: UserRecord): boolean {
    return user.roles.includes(rootRole);
  }

  /** The permissions of all roles of a user, merged. Deleted roles grant nothing. */
  mergedPermissions(user: UserRecord): RangePermissions {
    const cached = this.#permissionCache.get(user.name);
    if (cached !== undefined) return cached;
    const granted = user.roles.flatMap((role) => this.#roles.get(role)?.permissions ?? []);
    const merged = new RangePermissions(granted);
    this.#permissionCache.set(user.name, merged);
    return merged;
  }

  export(): AuthState {
    return {
      isEnabled: this.#isEnabled,
      revision: this.#revision,
      users: this.userNames().map((name) => this.requireUser(name)),
      roles: this.roleNames().map((name) => this.requireRole(name)),
    };
  }

  /** Replaces the state and invalidates all tokens. */
  import(state: AuthState): void {
    this.#users.clear();
    this.#roles.clear();
    this.#permissionCache.clear();
    for (const user of state.users) this.#users.set(user.name, user);
    for (const role of state.roles) this.#roles.set(role.name, role);
    this.#isEnabled = state.isEnabled;
    this.#revision = state.revision;
    this.#onLoginsEnd(undefined);
  }

  #changed(): void {
    this.#revision += 1;
    this.#permissionCache.clear();
  }
}

function withoutRole(user: UserRecord, roleName: string): UserRecord {
  return { ...user, roles: user.roles.filter((role) => role !== roleName) };
}
