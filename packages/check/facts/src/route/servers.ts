import { type DeployedProgram, hasPlaceholder } from "@leaderlab/check-model";

/** The servers that lnd shares its state through. */
export type ServerKind = "etcd" | "Postgres";

/** Returns which server a container runs, or undefined for proxies, clients and exporters. */
export function detectServer(program: DeployedProgram): ServerKind | undefined {
  const { image, text, runs, isJob } = program;
  if (runs === "init" || runs === "hook" || isJob) return undefined;
  const repository = image.replace(/[:@][^/]*$/, "");
  const name = repository.split("/").at(-1) ?? "";
  const startsEtcd = /(?:^|[\s/])etcd\s+(?:\\\s+)?--/.test(text);
  if (/\b(?:grpc-proxy|gateway) start\b/.test(text)) return undefined;
  if (startsEtcd || (name === "etcd" && !/\betcd[cu]tl\b/.test(text))) return "etcd";
  const isClient = /\b(?:psql|pg_dump\w*|pg_isready|createdb)\b/.test(text);
  return /^postgres(?:ql)?$/.test(name) && !isClient ? "Postgres" : undefined;
}

/** Returns an option of etcd from its flags or its environment. A flag without a value gives `true`. */
export function getEtcdOption({ text, env }: DeployedProgram, name: string): string | undefined {
  // Matches `--NAME=VALUE`, `--NAME VALUE` and a bare `--NAME`.
  const flag = new RegExp(
    `--${name}(?:(?:=|[ \\t]+)["']?([^\\s"'\\\\-][^\\s"']*)|(?![\\w-]))`,
  ).exec(text);
  if (flag !== null) return flag[1] ?? "true";
  return env.get(`ETCD_${name.toUpperCase().replaceAll("-", "_")}`);
}

/** Returns whether all of a server's options are in the checked files. */
export function isFullyVisible(program: DeployedProgram): boolean {
  return (
    !program.isPartial &&
    !/config[-_]file/i.test([program.text, ...program.env.keys()].join(" ")) &&
    !/bitnami/.test(program.image)
  );
}

/** Returns the URLs on which etcd serves clients, or undefined if they are unknown. */
export function listClientUrls(etcd: DeployedProgram): readonly string[] | undefined {
  const urls = getEtcdOption(etcd, "listen-client-urls")?.split(",");
  if (urls !== undefined)
    return urls.every((url) => /^https?:.*:\d+$/.test(url)) ? urls : undefined;
  const isDefault = isFullyVisible(etcd) && getEtcdOption(etcd, "advertise-client-urls");
  return isDefault ? ["http://localhost:2379"] : undefined;
}

/** Returns the ports on which a server accepts clients, or undefined if they are unknown. */
export function listClientPorts(server: DeployedProgram): readonly number[] | undefined {
  const { text, env, isPartial } = server;
  if (detectServer(server) === "etcd") {
    const urls = listClientUrls(server);
    if (urls !== undefined) return urls.map((url) => Number(/\d+$/.exec(url)?.[0]));
    return isPartial || /listen-client-urls|config-file/.test(text) ? undefined : [2379];
  }
  // The regex matches `postgres -p 5433` and `-c port=5433`.
  const port =
    /(?:(?:^|\bpostgres\s[^\n;&]*)-p ?|\bport=)([\d$]\S*)/.exec(text)?.[1] ??
    env.get("PGPORT") ??
    env.get("POSTGRESQL_PORT_NUMBER");
  if (port !== undefined) return hasPlaceholder(port) ? undefined : [Number(port)];
  return isFullyVisible(server) ? [5432] : undefined;
}

/** Returns a key that is equal for the members of one etcd cluster, and for one Postgres. */
export function identifyServer(server: DeployedProgram): string {
  const workloadKey = `${server.namespace} ${server.owner}`;
  if (detectServer(server) !== "etcd") return workloadKey;
  const peers = getEtcdOption(server, "initial-cluster") ?? "";
  if (peers.includes(",")) return peers.split(",").toSorted().join();
  // Its peers may be set in a way that is not visible here.
  return isStandalone(server) ? workloadKey : `${server.namespace} etcd`;
}

function isStandalone(etcd: DeployedProgram): boolean {
  const settings = [etcd.text, ...etcd.env.keys()].join(" ");
  const peers = getEtcdOption(etcd, "initial-cluster") ?? "";
  return isFullyVisible(etcd) && !/,|\$/.test(peers) && !/discovery|member add/i.test(settings);
}

/** Returns whether a server has several replicas, none of which knows of the others. */
export function hasIndependentReplicas(server: DeployedProgram): boolean {
  const { replicas, text, env } = server;
  if (replicas < 2 || !isFullyVisible(server)) return false;
  if (detectServer(server) === "Postgres")
    return !/replica|primary|standby|master|wal_/i.test([text, ...env.keys()].join(" "));
  return isStandalone(server);
}
