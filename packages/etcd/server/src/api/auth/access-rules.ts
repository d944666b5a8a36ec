import type { Etcd } from "@leaderlab/etcd-core";
import * as etcd from "@leaderlab/proto/etcd";
import type { Call, Endpoint, Implementation, ServerStream, Unary } from "@leaderlab/rpc";
import { parsePeerUrls } from "../../common/peer-urls.ts";
import type { Store } from "../../storage/store.ts";

/** Who may call a method while auth is on: any logged-in user, only users with the root role, or everyone. */
type Rule = "login" | "root" | "open";

type AnyRequest = never;
type Rules = { readonly [path: string]: Rule | ((request: AnyRequest) => Rule) };

const { maintenance, cluster } = etcd;

/**
 * Access rules by method. The store itself checks permissions for keys, leases and users, so those
 * methods are not listed. Unlisted methods have no rule here.
 *
 * Mirrors: authMaintenanceServer in etcd server/etcdserver/api/v3rpc/maintenance.go, and
 * checkMembershipOperationPermission.
 */
const rules: Rules = {
  [maintenance.methods.Alarm.path]: (request: etcd.AlarmRequest) =>
    request.action === "GET" ? "login" : "root",
  [maintenance.methods.Status.path]: "login",
  [maintenance.methods.Defragment.path]: "root",
  [maintenance.methods.Hash.path]: "root",
  [maintenance.methods.HashKV.path]: "root",
  [maintenance.methods.Snapshot.path]: "root",
  [maintenance.methods.MoveLeader.path]: "root",
  [maintenance.methods.Downgrade.path]: "root",
  [cluster.methods.MemberList.path]: "login",
  // etcd reports invalid URLs before it checks permissions.
  [cluster.methods.MemberAdd.path]: ({ peerURLs }: etcd.MemberAddRequest) =>
    areValidPeerUrls(peerURLs) ? "root" : "open",
  [cluster.methods.MemberRemove.path]: "root",
  [cluster.methods.MemberUpdate.path]: "root",
  [cluster.methods.MemberPromote.path]: "root",
};

/** Wraps each implemented method in its access rule. */
export function withAccessRules(
  implementations: readonly Implementation[],
  store: Store,
): Implementation[] {
  return implementations.map((implementation) => ({
    ...implementation,
    endpoints: implementation.endpoints.map((endpoint) => withAccessRule(endpoint, store)),
  }));
}

function areValidPeerUrls(urls: readonly string[]): boolean {
  try {
    parsePeerUrls(urls);
    return true;
  } catch {
    return false;
  }
}

function withAccessRule(endpoint: Endpoint, store: Store): Endpoint {
  const rule = rules[endpoint.method.path];
  const { handler } = endpoint;
  if (rule === undefined || handler === undefined) return endpoint;
  const check = (request: object, call: Call) => {
    if (!store.core.auth.isEnabled) return;
    const requiredRule = typeof rule === "function" ? rule(request as AnyRequest) : rule;
    store.apply(call, (core) => enforce(core, requiredRule));
  };
  if (endpoint.method.kind === "unary") {
    const unary = handler as Unary<object, object>;
    const checkedHandler: Unary<object, object> = (request, call) => {
      check(request, call);
      return unary(request, call);
    };
    return { ...endpoint, handler: checkedHandler as never };
  }
  const stream = handler as ServerStream<object, object>;
  const checkedHandler: ServerStream<object, object> = (request, call) => {
    check(request, call);
    return stream(request, call);
  };
  return { ...endpoint, handler: checkedHandler as never };
}

function enforce(core: Etcd, rule: Rule): void {
  if (rule === "root") core.access.requireRoot();
  else if (rule === "login") core.access.requireLogin();
}
