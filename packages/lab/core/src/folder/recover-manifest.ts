import { existsSync } from "node:fs";
import { join } from "node:path";
import { clusterName } from "@leaderlab/lnd-sim";
import type { LabInfo } from "./lab-info.ts";
import { isManifest, type LabManifest, readJsonObject } from "./lab-manifest.ts";
import type { LabPaths } from "./lab-paths.ts";

/**
 * Reconstructs the manifest of a lab whose database has none, because an earlier release wrote it.
 * The wallets give the peers, and `lab.json` gives their order and the ports. The flags are lost.
 */
export function recoverManifest(paths: LabPaths, wallets: readonly string[]): LabManifest {
  const info = (existsSync(paths.info) ? readJsonObject(paths.info) : {}) as Partial<LabInfo>;
  const listed = Array.isArray(info.nodes) ? info.nodes : [];
  const names = listed.map((node) => node?.name);
  const hasNode = (name: string) => names.includes(name) || existsSync(join(paths.nodes, name));
  let nodes = wallets.includes(clusterName) ? 1 : 0;
  while (nodes > 0 && hasNode(`lnd-${nodes + 1}`)) nodes++;
  const peers = wallets
    .filter((name) => name !== clusterName)
    .toSorted((a, b) => names.indexOf(a) - names.indexOf(b));
  const addresses = {
    rpc: listed[0]?.grpcHost,
    rest: listed[0]?.restUrl,
    api: info.apiUrl,
    etcd: info.etcdEndpoints?.[0],
    bitcoind: info.bitcoind?.url,
    proxyGrpc: info.proxy?.grpcHost,
    proxyRest: info.proxy?.restUrl,
  };
  const ports = Object.entries(addresses).flatMap(([name, address]) => {
    const [, port] = /:(\d+)\/?$/.exec(String(address)) ?? [];
    return port === undefined ? [] : [[name, Number(port)] as const];
  });
  const flags = info.proxy && nodes > 1 ? { proxy: ["true"] } : {};
  const manifest = { isComplete: true, nodes, peers, channels: [], flags };
  const withPorts = { ...manifest, ports: Object.fromEntries(ports) };
  return isManifest(withPorts) ? withPorts : { ...manifest, ports: {} };
}
