import { isGrpcPort, isRestPort, type ProxiedPool, peerPort } from "./proxied-pool.ts";

/** Whether traffic goes to `leaderlab proxy`, which finds the leader itself, according to its name or host. */
export function isLeaderProxy(text: string): boolean {
  return /leaderlab|leader[-_]?proxy/i.test(text);
}

/** Whether what it forwards to finds the leader itself. */
export function leadsToLeaderProxy(pool: ProxiedPool): boolean {
  const { subject, servers, saysLeaderProxy = false } = pool;
  if (saysLeaderProxy || pool.choosesElsewhere === true || isLeaderProxy(subject)) return true;
  return servers.some(({ name, host }) => isLeaderProxy(`${name} ${host}`));
}

/** lnd's name, alone or with what it is used for. */
const lndName = /(?<![a-z])lnd(?![a-z])|(?<![a-z])lnd(?=grpc|rest|rpc|node|btc)/i;
/** Other programs: LNDhub, lnd-exporter … */
const besideLnd = /lnd[-_.]?(ui|web|hub|mon|monitor|exporter|metrics|dashboard|connect)(?![a-z])/gi;
/** What only lnd has: its packages, its states, and the request for them. */
const lndTerms = /\blnrpc\b|\bSERVER_ACTIVE\b|\bWAITING_TO_START\b|\/v1\/state\b/;

const isAboutLnd = (text: string) =>
  lndName.test(text.replace(besideLnd, "")) || lndTerms.test(text);

/**
 * The pools that belong to lnd. A port is no proof, and neither is a path that begins with `/v1/`: others have these too.
 * lnd's ports count on a host that has an lnd, or when nothing else in a file about lnd shows which pools are lnd's.
 */
export function lndPools<Pool extends ProxiedPool>(pools: readonly Pool[]): readonly Pool[] {
  // Clients of lnd use its gRPC and REST ports; other nodes are no matter of the election.
  const forClients = pools.filter(({ servers }) => !servers.every(({ port }) => port === peerPort));
  const sure = forClients.filter(isSurelyLnd);
  const hosts = new Set(sure.flatMap(({ servers }) => servers.map(({ host }) => host)));
  // On this machine anything may run beside lnd.
  for (const local of ["127.0.0.1", "localhost", "::1"]) hosts.delete(local);
  return forClients.filter(
    (pool) =>
      sure.includes(pool) ||
      (pool.servers.some(({ port }) => port === 8080 || isGrpcPort(port)) &&
        (sure.length === 0
          ? isAboutLnd(pool.fileText ?? "")
          : pool.servers.some(({ host }) => hosts.has(host)))),
  );
}

function isSurelyLnd(pool: ProxiedPool): boolean {
  const { subject, servers, check, ownText = "" } = pool;
  if (pool.choosesElsewhere !== true && leadsToLeaderProxy(pool)) return true;
  const names = [subject, ...servers.map(({ name, host }) => `${name} ${host}`)].join(" ");
  if (isAboutLnd(names) || (check.kind === "http" && isAboutLnd(check.path))) return true;
  if (/lightning/i.test(names) && servers.some(({ port }) => isGrpcPort(port))) return true;
  return hasLndPort(pool) && isAboutLnd(ownText);
}

function hasLndPort({ servers }: ProxiedPool): boolean {
  return servers.some(({ port }) => isGrpcPort(port) || isRestPort(port));
}
