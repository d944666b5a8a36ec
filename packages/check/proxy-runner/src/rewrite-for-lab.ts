import {
  isIdleTimeoutTooShort,
  leadsToLeaderProxy,
  lndPools,
  type ProxiedPool,
  peerPort,
  type Replacement,
  replaceRanges,
  SourcePositions,
  type SourceText,
} from "@leaderlab/check-model";
import type {
  NodeAddresses,
  ProxyEngine,
  RewriteTargets,
  RewrittenConfig,
} from "@leaderlab/check-proxies";
import { scaleTimeout } from "@leaderlab/check-proxies";
import { ProxyError } from "./proxy-error.ts";
import { placeStandIns, planStandIns } from "./stand-ins.ts";

/** A closed port, for backends that are not lnd. */
const closedPort = "127.0.0.1:1";

/**
 * Rewrites a configuration to use the test cluster. Rejects with a ProxyError if it never reaches
 * lnd.
 */
export async function rewriteForLab(
  engine: ProxyEngine,
  original: SourceText,
  targets: RewriteTargets,
): Promise<RewrittenConfig> {
  const standIns = planStandIns(engine.listArguments?.(original) ?? []);
  const source = { ...original, text: replaceRanges(original.text, standIns) };
  const adaptation = engine.forLab(source, targets);
  const { pools, fronts, changes, admissions = [], hint, finish } = adaptation;
  const nodePools = lndPools(pools);
  if (nodePools.some(({ check }) => check.kind === "tcp" && check.port === peerPort)) {
    const reason = `its checks use lnd's port for other nodes (${peerPort}), which the lab's nodes do not open`;
    throw new ProxyError(`${source.file} cannot be run here: ${reason}; use --lint-only`);
  }
  const toNode = createNodeMapper(
    nodePools.map(({ addresses }) => addresses),
    targets.nodes,
  );
  const replacements = [
    ...changes,
    ...admissions,
    ...scaleIdleTimeouts(nodePools, source, targets),
  ];
  for (const pool of pools) {
    for (const [index, { host, replace }] of pool.addresses.entries()) {
      if (!nodePools.includes(pool)) {
        replacements.push(...replace(closedPort, undefined));
        continue;
      }
      const target = leadsToLeaderProxy(pool) ? targets.leaderProxy : toNode(host, index);
      const port = pool.traffic === "grpc" ? target.grpcPort : target.restPort;
      replacements.push(...replace(`${target.host}:${port}`, target));
    }
  }
  const ports: { grpc?: number; rest?: number } = {};
  const listeners = [];
  let restPrefix: string | undefined;
  for (const listener of fronts) {
    const port = await targets.freePort();
    replacements.push(...listener.listen(port));
    const reached = listener.pools.filter((pool) => nodePools.includes(pool));
    for (const traffic of new Set(reached.map((pool) => pool.traffic))) {
      listeners.push({ protocol: traffic, port, isShared: reached.length < listener.pools.length });
      ports[traffic] ??= port;
      if (traffic === "rest") restPrefix ??= listener.restPrefix;
    }
  }
  if (ports.grpc === undefined && ports.rest === undefined) {
    throw new ProxyError(`${source.file}: ${hint}; name it or its hosts lnd…`);
  }
  const text = replaceRanges(source.text, replacements);
  return {
    ...placeStandIns(finish?.(text) ?? text, standIns, targets.folder),
    ports,
    listeners,
    ...(restPrefix !== undefined && { restPrefix }),
  };
}

/** Scales down the idle timeouts that are too short for the contract, so that they fire in seconds. */
function scaleIdleTimeouts(
  pools: readonly ProxiedPool[],
  source: SourceText,
  { idleScale }: RewriteTargets,
): readonly Replacement[] {
  if (idleScale === 1) return [];
  const positions = new SourcePositions(source);
  return pools
    .flatMap(({ idleLimits }) => idleLimits)
    .flatMap((limit) => {
      const scaledMs = scaleTimeout(limit.ms, idleScale);
      const edit = isIdleTimeoutTooShort(limit) && limit.edit?.(scaledMs);
      if (edit === undefined || edit === false) return [];
      const [from, to] = positions.offsetsOf(edit.position);
      return [{ from, to, text: edit.text }];
    });
}

/**
 * Maps a configuration's servers to test nodes: by host if the hosts differ, otherwise by position
 * in the pool. Nodes are reused if there are more servers than nodes.
 */
function createNodeMapper(
  pools: readonly (readonly { readonly host: string }[])[],
  nodes: readonly NodeAddresses[],
): (host: string, indexInPool: number) => NodeAddresses {
  const hosts = [...new Set(pools.flat().map(({ host }) => host))];
  const hasDistinctHosts = pools.every(
    (pool) => new Set(pool.map(({ host }) => host)).size === pool.length,
  );
  return (host, indexInPool) => {
    const index = hasDistinctHosts && hosts.length > 1 ? hosts.indexOf(host) : indexInPool;
    const node = nodes[index % nodes.length];
    if (node === undefined) throw new Error("the lab has no nodes");
    return node;
  };
}
