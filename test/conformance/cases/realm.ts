import type { Ask } from "../caller.ts";
import type { Plain } from "../plain-message.ts";
import { type Case, call } from "./case.ts";
import type { Expected, Step } from "./step.ts";

const permission = (permType: string, key: string, range_end = ""): Plain => ({
  permType,
  key,
  range_end,
});

/**
 * A realm is the set of users and roles that auth cases share. These are its roles and their
 * permissions. `root` needs no explicit permissions.
 */
const roles: Readonly<Record<string, readonly Plain[]>> = {
  reader: [
    permission("READ", "a", "c"),
    permission("READ", "c", "e"),
    permission("READ", "k"),
    permission("READ", "~end"),
  ],
  writer: [permission("WRITE", "b", "d"), permission("WRITE", "w"), permission("READWRITE", "rw")],
  everything: [permission("READWRITE", "\0", "\0")],
  "from x": [permission("READWRITE", "x", "\0")],
};

/**
 * The realm's users and their roles. Each password equals the user name, except that `nopw` has
 * none.
 */
export const users = {
  root: ["root"],
  alice: ["reader", "writer"],
  bob: [],
  carol: ["everything"],
  dave: ["from x"],
  nopw: ["everything"],
} as const satisfies Readonly<Record<string, readonly string[]>>;

/** A user of the realm. */
export type User = keyof typeof users;

export const passwordOf = (user: string): string => user;

/**
 * A request and its sender: a user who is logged in first, an anonymous client, or a client with a
 * forged token.
 */
export type AskBy = Ask & { readonly by?: User | "anonymous" | "forger" };

export const userAdd = (name: string, more: Plain = { password: passwordOf(name) }): Ask => ({
  rpc: "UserAdd",
  request: { name, ...more },
});
export const userDelete = (name: string): Ask => ({ rpc: "UserDelete", request: { name } });
export const userGet = (name: string): Ask => ({ rpc: "UserGet", request: { name } });
export const userList: Ask = { rpc: "UserList", request: {} };
export const changePassword = (name: string, password: string, more: Plain = {}): Ask => ({
  rpc: "UserChangePassword",
  request: { name, password, ...more },
});
export const grantRole = (user: string, role: string): Ask => ({
  rpc: "UserGrantRole",
  request: { user, role },
});
export const revokeRole = (name: string, role: string): Ask => ({
  rpc: "UserRevokeRole",
  request: { name, role },
});
export const roleAdd = (name: string): Ask => ({ rpc: "RoleAdd", request: { name } });
export const roleGet = (role: string): Ask => ({ rpc: "RoleGet", request: { role } });
export const roleDelete = (role: string): Ask => ({ rpc: "RoleDelete", request: { role } });
export const roleList: Ask = { rpc: "RoleList", request: {} };
/**
 * Builds a RoleGrantPermission request. Responses omit `READ`, because it is the field's default.
 */
export const grantPermission = (
  name: string,
  ...[permType, key, range_end]: [permType: string, key: string, rangeEnd?: string]
): Ask => ({
  rpc: "RoleGrantPermission",
  request: { name, perm: permission(permType, key, range_end) },
});
export const revokePermission = (role: string, key: string, range_end = ""): Ask => ({
  rpc: "RoleRevokePermission",
  request: { role, key, range_end },
});
export const authenticate = (name: string, password = passwordOf(name)): Ask => ({
  rpc: "Authenticate",
  request: { name, password },
});
export const authEnable: Ask = { rpc: "AuthEnable", request: {} };
export const authDisable: Ask = { rpc: "AuthDisable", request: {} };
export const authStatus: Ask = { rpc: "AuthStatus", request: {} };
export const memberList: Ask = { rpc: "MemberList", request: {} };
export const status: Ask = { rpc: "Status", request: {} };

/** Returns the requests that create root and these users with their roles, and then enable auth. */
export function realmOf(names: readonly User[]): readonly Ask[] {
  const wanted = [...new Set<User>(["root", ...names])];
  const granted = [...new Set(wanted.flatMap((name): readonly string[] => users[name]))];
  return [
    ...granted.flatMap((name) => [
      ...(name === "root" ? [] : [roleAdd(name)]),
      ...(roles[name] ?? []).map((perm) => call("RoleGrantPermission", { name, perm })),
    ]),
    ...wanted.flatMap((name) => [
      userAdd(name, name === "nopw" ? { options: { no_password: true } } : undefined),
      ...users[name].map((role) => grantRole(name, role)),
    ]),
    authEnable,
  ];
}

/** A request in a realm, and its expected result. The default user is root. */
export interface RealmCase extends Expected, Pick<Case, "name" | "differs" | "masked"> {
  /** The users to create in addition to root. Defaults to all users. */
  readonly among?: readonly User[];
  readonly given?: readonly AskBy[];
  readonly ask: AskBy;
}

/** Wraps a case so that it runs in a new realm. Each user logs in before the first request. */
export function inRealm(one: RealmCase): Case {
  const { among = Object.keys(users) as User[], given = [], ask, answer, refusal, ...facts } = one;
  const loggedIn = new Set<string>();
  const stepsFor = ({ by = "root", ...asked }: AskBy, expected: Expected): Step[] => {
    if (by === "anonymous") return [{ ask: asked, ...expected }];
    if (by === "forger") return [{ ask: asked, as: forgedToken, ...expected }];
    const login = { ask: authenticate(by), keep: { [by]: "token" } };
    const logins = loggedIn.has(by) ? [] : [login];
    loggedIn.add(by);
    return [...logins, { ask: asked, as: by, ...expected }];
  };
  const expected = answer === undefined ? { refusal } : { answer };
  const steps = [
    ...realmOf(among),
    ...given.flatMap((step) => stepsFor(step, {})),
    ...stepsFor(ask, expected as Expected),
  ];
  return { ...facts, steps };
}

/** A token in etcd's format that etcd did not issue. */
const forgedToken = { token: "abcdefghijklmnop.1" } as const;
