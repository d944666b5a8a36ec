import {
  type DeclaredNode,
  enablesElection,
  type Infrastructure,
  isEnabled,
  type Position,
  type StartedReplica,
} from "@leaderlab/check-model";
import { isLocalHost, parseDsn, parseEtcdHost } from "./addresses.ts";
import { usesTls } from "./election-link.ts";
import { getEntry } from "./members.ts";
import type { ServerKind } from "./servers.ts";

type Replica = Pick<StartedReplica, "entries" | "env" | "watchdog">;

/** A server that a node uses without verifying its certificate. */
export interface UnverifiedServer {
  readonly kind: ServerKind;
  /** The name of the option or variable that disables verification. Its value may be secret. */
  readonly setting: string;
  readonly position: Position | undefined;
}

/** Returns whether traffic to a host stays on one machine: on loopback, a Unix socket or a Compose network. */
export function isOnHost(host: string, infrastructure: Infrastructure | undefined): boolean {
  const isContainer = infrastructure?.programs.some(({ names = [] }) =>
    names.some((name) => name.toLowerCase() === host.toLowerCase()),
  );
  return (
    isContainer === true || isLocalHost(host) || /^unix[:@]|^host\.docker\.internal$/.test(host)
  );
}

/** Lists the first unverified connection of a node's replicas to each of Postgres and etcd. */
export function listUnverifiedServers(
  { entries, effective, launch }: DeclaredNode,
  infrastructure: Infrastructure | undefined,
): readonly UnverifiedServer[] {
  const replicas: readonly Replica[] = effective?.replicas.length
    ? effective.replicas
    : [{ entries, env: launch?.processes(0).main.env ?? new Map() }];
  const isRemote = (host: string) => !isOnHost(host, infrastructure);
  return [checkPostgres, checkEtcd].flatMap((check) =>
    replicas.flatMap((replica) => check(replica, isRemote) ?? []).slice(0, 1),
  );
}

type IsRemote = (host: string) => boolean;

function checkPostgres(replica: Replica, isRemote: IsRemote): UnverifiedServer | undefined {
  const dsn = getEntry(replica, "db.postgres.dsn");
  if (dsn === undefined || getEntry(replica, "db.backend")?.value !== "postgres") return undefined;
  const target = parseDsn(dsn.value, replica.env);
  if (target?.verifiesServer !== false || !isRemote(target.host)) return undefined;
  return { kind: "Postgres", setting: `the sslmode of ${dsn.name}`, position: dsn.position };
}

function checkEtcd(replica: Replica, isRemote: IsRemote): UnverifiedServer | undefined {
  const { entries, env, watchdog } = replica;
  const host = getEntry(replica, "db.etcd.host");
  const isUsed = enablesElection(entries) || getEntry(replica, "db.backend")?.value === "etcd";
  if (host === undefined || !isUsed) return undefined;
  const listRemote = (urls = "") =>
    urls.split(",").filter((url) => !url.startsWith("unix") && isRemote(parseEtcdHost(url).host));
  const atOption = (name: string, setting = name) =>
    ({ kind: "etcd", setting, position: getEntry(replica, name)?.position }) as const;
  if (listRemote(host.value).length > 0) {
    const [plain, skip] = ["db.etcd.disabletls", "db.etcd.insecure_skip_verify"];
    if (!usesTls(replica)) return atOption(isEnabled(replica, plain) ? plain : host.name);
    if (isEnabled(replica, skip)) return atOption(skip);
  }
  const endpoints = watchdog ? listRemote(env.get("ETCDCTL_ENDPOINTS")) : [];
  if (endpoints.some((url) => url.startsWith("http:")))
    return atOption(host.name, "the watchdog's ETCDCTL_ENDPOINTS");
  const skipVariable = "ETCDCTL_INSECURE_SKIP_TLS_VERIFY";
  return endpoints.length > 0 && /^(?:1|t|true)$/i.test(env.get(skipVariable) ?? "")
    ? atOption(host.name, `the watchdog's ${skipVariable}`)
    : undefined;
}
