import type { Auth, Etcd, Permission } from "@leaderlab/etcd-core";
import * as etcd from "@leaderlab/proto/etcd";
import { after, type Call, type Implementation, implement } from "@leaderlab/rpc";
import { fromBytes, toBytes } from "../../common/wire.ts";
import type { Store } from "../../storage/store.ts";
import type { Passwords } from "../auth/bcrypt-passwords.ts";
import { login } from "../auth/login.ts";
import type { TokenProvider } from "../auth/token-provider.ts";
import { createSizeCheck, withSizeLimit } from "./request-size.ts";

export interface AuthServiceDeps {
  readonly store: Store;
  readonly passwords: Passwords;
  readonly tokens: TokenProvider;
  readonly maxRequestBytes: number;
}

/** Creates etcd's Auth service. Passwords are hashed first, so that the store never waits for bcrypt. */
export function createAuthService(deps: AuthServiceDeps): Implementation {
  const { store, passwords, maxRequestBytes } = deps;
  /** Proposes a request and adds a header to its result. As in etcd, reads go through the log too. */
  const propose = <T>(call: Call, request: object, work: (auth: Auth) => T) =>
    after(store.write(call, onAuthStore(work), payloadBytes(request)), (result) => ({
      header: store.header(store.core.revision),
      ...result,
    }));
  /** Creates a handler that only proposes its request. */
  const handle =
    <Request extends object, T>(apply: (auth: Auth, request: Request) => T) =>
    (request: Request, call: Call) =>
      propose(call, request, withRequest(apply, request));

  const service = implement(etcd.auth, {
    AuthEnable: handle((auth) => auth.enable()),
    AuthDisable: handle((auth) => auth.disable()),
    AuthStatus: handle((auth) => {
      const { isEnabled, revision } = auth.status();
      return { enabled: isEnabled, authRevision: revision };
    }),
    Authenticate: (request, call) => login(deps, call, request),

    async UserAdd({ name, password, options }, call) {
      const hash = options?.no_password ? undefined : await passwords.hash(password);
      return propose(call, { name }, (auth) => auth.addUser(name, hash));
    },
    UserGet: handle((auth, { name }) => ({ roles: auth.rolesOf(name) })),
    UserList: handle((auth) => ({ users: auth.userNames() })),
    UserDelete: handle((auth, { name }) => auth.deleteUser(name)),
    async UserChangePassword({ name, password, hashedPassword }, call) {
      const hash = password === "" ? decodeBase64(hashedPassword) : await passwords.hash(password);
      return propose(call, { name, hash }, (auth) => auth.changePassword(name, hash));
    },
    UserGrantRole: handle((auth, { user, role }) => auth.grantRole(user, role)),
    UserRevokeRole: handle((auth, { name, role }) => auth.revokeRole(name, role)),

    RoleAdd: handle((auth, { name }) => auth.addRole(name)),
    RoleGet: handle((auth, { role }) => ({ perm: auth.permissionsOf(role).map(toWire) })),
    RoleList: handle((auth) => ({ roles: auth.roleNames() })),
    RoleDelete: handle((auth, { role }) => auth.deleteRole(role)),
    RoleGrantPermission: handle((auth, { name, perm }) =>
      auth.grantPermission(name, perm === null ? undefined : fromWire(perm)),
    ),
    RoleRevokePermission: handle((auth, { role, key, range_end }) =>
      auth.revokePermission(role, { key: fromBytes(key), rangeEnd: fromBytes(range_end) }),
    ),
  });
  return withSizeLimit(service, createSizeCheck(maxRequestBytes, store.memberId));
}

// These helpers create the raft entries' closures outside the handlers, so that the raft log does
// not keep the calls alive.
function onAuthStore<T>(work: (auth: Auth) => T) {
  return (core: Etcd) => work(core.auth);
}

function withRequest<Request, T>(apply: (auth: Auth, request: Request) => T, request: Request) {
  return (auth: Auth) => apply(auth, request);
}

/** Returns the total size of the strings and bytes in a request. */
function payloadBytes(value: unknown): number {
  if (typeof value === "string" || value instanceof Uint8Array) return value.length;
  if (typeof value !== "object" || value === null) return 0;
  return Object.values(value).reduce((sum: number, field) => sum + payloadBytes(field), 0);
}

/** Decodes base64 as strictly as Go does. Returns undefined for invalid input. */
function decodeBase64(base64: string): string | undefined {
  const bytes = Buffer.from(base64, "base64");
  return bytes.toString("base64") === base64.replace(/[\r\n]/g, "") ? fromBytes(bytes) : undefined;
}

const wirePermissionTypes = { read: "READ", write: "WRITE", readWrite: "READWRITE" } as const;
const corePermissionTypes = { READ: "read", WRITE: "write", READWRITE: "readWrite" } as const;

function toWire({ type, key, rangeEnd }: Permission): etcd.PermissionInput {
  const permType = typeof type === "number" ? (type as never) : wirePermissionTypes[type];
  return { permType, key: toBytes(key), range_end: toBytes(rangeEnd) };
}

/** An unknown permission type is passed on as its number. */
function fromWire({ permType, key, range_end }: etcd.Permission): Permission {
  const type = corePermissionTypes[permType] ?? Number(permType);
  return { type, key: fromBytes(key), rangeEnd: fromBytes(range_end) };
}
