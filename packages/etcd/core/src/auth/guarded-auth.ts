import { EtcdError } from "../common/errors.ts";
import type { Access } from "./access.ts";
import type { Auth, AuthOperation, PasswordToCheck } from "./auth.ts";
import type { AuthState } from "./auth-records.ts";
import type { AuthStore } from "./auth-store.ts";
import type { Permission } from "./permission.ts";

/** Receives the name of a user who has logged in, and the secret of that login. */
export type OnLogin = (userName: string, secret: string) => void;

export interface GuardedAuthDeps {
  readonly store: AuthStore;
  readonly access: Access;
  /**
   * Counts a request as a proposal and runs it. A request with an invalid token is rejected and not
   * counted.
   */
  readonly propose: <R>(operation: AuthOperation | undefined, apply: () => R) => R;
  /** Default: no callback. */
  readonly onLogin?: OnLogin;
}

/** An auth store that counts requests and checks the permissions of the caller. */
export class GuardedAuth implements Auth {
  readonly #store: AuthStore;
  readonly #access: Access;
  readonly #propose: GuardedAuthDeps["propose"];
  readonly #onLogin: OnLogin;

  constructor({ store, access, propose, onLogin = () => {} }: GuardedAuthDeps) {
    this.#store = store;
    this.#access = access;
    this.#propose = propose;
    this.#onLogin = onLogin;
  }

  get isEnabled(): boolean {
    return this.#store.isEnabled;
  }

  get revision(): number {
    return this.#store.revision;
  }

  enable(): void {
    this.#asRoot("AuthEnable", () => this.#store.enable());
  }

  disable(): void {
    this.#asRoot("AuthDisable", () => this.#store.disable());
  }

  status(): { readonly isEnabled: boolean; readonly revision: number } {
    const { isEnabled, revision } = this.#asRoot(undefined, () => this.#store);
    return { isEnabled, revision };
  }

  passwordOf(userName: string): PasswordToCheck {
    if (!this.isEnabled) throw new EtcdError("authNotEnabled");
    const user = this.#store.user(userName);
    if (user === undefined) throw new EtcdError("authFailed");
    const { passwordHash } = user;
    if (passwordHash === undefined) throw new EtcdError("passwordOfNoPasswordUser");
    return { passwordHash, authRevision: this.revision };
  }

  authenticate(userName: string, secret?: string): number {
    // A login may carry an old token, or none.
    return this.#access.as("anonymous", () =>
      this.#propose("Authenticate", () => {
        if (!this.isEnabled) throw new EtcdError("authNotEnabled");
        if (this.#store.user(userName)?.passwordHash === undefined) {
          throw new EtcdError("authFailed");
        }
        if (secret !== undefined) this.#onLogin(userName, secret);
        return this.revision;
      }),
    );
  }

  addUser(name: string, passwordHash: string | undefined): void {
    this.#asRoot("AuthUserAdd", () => this.#store.addUser(name, passwordHash));
  }

  deleteUser(name: string): void {
    this.#asRoot("AuthUserDelete", () => this.#store.deleteUser(name));
  }

  changePassword(name: string, passwordHash: string | undefined): void {
    this.#asRoot("AuthUserChangePassword", () => this.#store.changePassword(name, passwordHash));
  }

  rolesOf(userName: string): readonly string[] {
    return this.#propose("AuthUserGet", () => {
      if (userName !== this.#access.userName) this.#access.requireRoot();
      return this.#store.requireUser(userName).roles;
    });
  }

  userNames(): readonly string[] {
    return this.#asRoot("AuthUserList", () => this.#store.userNames());
  }

  grantRole(userName: string, roleName: string): void {
    this.#asRoot("AuthUserGrantRole", () => this.#store.grantRole(userName, roleName));
  }

  revokeRole(userName: string, roleName: string): void {
    this.#asRoot("AuthUserRevokeRole", () => this.#store.revokeRole(userName, roleName));
  }

  addRole(name: string): void {
    this.#asRoot("AuthRoleAdd", () => this.#store.addRole(name));
  }

  deleteRole(name: string): void {
    this.#asRoot("AuthRoleDelete", () => this.#store.deleteRole(name));
  }

  permissionsOf(roleName: string): readonly Permission[] {
    return this.#propose("AuthRoleGet", () => {
      const caller = this.#store.user(this.#access.userName);
      if (!caller?.roles.includes(roleName)) this.#access.requireRoot();
      return this.#store.permissionsOf(roleName);
    });
  }

  roleNames(): readonly string[] {
    return this.#asRoot("AuthRoleList", () => this.#store.roleNames());
  }

  grantPermission(roleName: string, permission: Permission | undefined): void {
    this.#asRoot("AuthRoleGrantPermission", () =>
      this.#store.grantPermission(roleName, permission),
    );
  }

  revokePermission(roleName: string, range: Pick<Permission, "key" | "rangeEnd">): void {
    this.#asRoot("AuthRoleRevokePermission", () => this.#store.revokePermission(roleName, range));
  }

  exportState(): AuthState {
    return this.#store.export();
  }

  importState(state: AuthState): void {
    this.#store.import(state);
  }

  #asRoot<R>(operation: AuthOperation | undefined, apply: () => R): R {
    return this.#propose(operation, () => {
      this.#access.requireRoot();
      return apply();
    });
  }
}
