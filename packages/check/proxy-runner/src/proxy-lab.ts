import { readFileSync, writeFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import type { NodeAddresses } from "@leaderlab/check-proxies";
import { type Clock, ignoreTimeout, type Random, withTimeout } from "@leaderlab/clock";
import {
  awaitEvent,
  type Cluster,
  type ClusterNode,
  startCluster,
  type TimelineEvent,
} from "@leaderlab/cluster-core";
import { findFreePort } from "@leaderlab/rpc/ports";
import { hookCalls, type SeenCalls } from "./call-hooks.ts";
import type { ProxyEndpoint } from "./proxy-endpoints.ts";
import { ProxyError } from "./proxy-error.ts";
import { labColor } from "./requests.ts";

/** A cluster on real sockets to put a proxy in front of. `lnd-1` is the first leader. */
export interface ProxyLab extends AsyncDisposable {
  readonly cluster: Cluster;
  readonly clock: Clock;
  readonly random: Random;
  readonly backends: readonly NodeAddresses[];
  readonly folder: string;
  /** Paths of the PEM files for the proxy's own certificate. */
  readonly certificate: { readonly cert: string; readonly key: string; readonly both: string };
  readonly nodeCertificates: string;
  readonly hasPlainRest: boolean;
  readonly seenCalls: SeenCalls;
}

export interface ProxyLabOptions {
  readonly clock: Clock;
  readonly random: Random;
  /** An empty folder, which is removed at the end. */
  readonly folder: string;
  /** Number of nodes, unless their addresses are given in `backends`. Default: 3. */
  readonly nodes?: number | undefined;
  /** The nodes' addresses. Default: free ports of 127.0.0.1. */
  readonly backends?: readonly NodeAddresses[];
  /** @internal Gives the nodes the same ports on distinct loopback addresses, which only Linux has. */
  readonly sharesPorts?: boolean;
  /** Whether the nodes serve REST without TLS. Default: false. */
  readonly hasPlainRest?: boolean;
}

/** The nodes' election timings. Kept short so that failovers are quick. */
export const labTimings = {
  ttlSeconds: 5,
  leaderCheckMs: 2000,
  leaderCheckTimeoutMs: 10_000,
} as const;

/** A generous timeout that allows for a busy machine. */
const startTimeoutMs = 60_000;

/** Starts the nodes and waits until the first one serves. Rejects with a ProxyError when it cannot. */
export async function startProxyLab(options: ProxyLabOptions): Promise<ProxyLab> {
  const { clock, random, folder, hasPlainRest = false } = options;
  const pickAddresses = options.sharesPorts ? pickHosts : pickPorts;
  const backends =
    options.backends ?? (await pickAddresses(random, Math.min(options.nodes ?? 3, maxNodes)));
  const cluster = await startCluster({
    clock,
    random,
    folder: join(folder, "nodes"),
    nodes: backends.length,
    ttl: labTimings.ttlSeconds,
    // The nodes share this process, so the work of a full startup would stall all of them.
    hosts: (index) => ({
      listen: getListenAddress(backends, index),
      labEnvironment: { startsQuickly: () => true },
    }),
    lndFlags: (index) => [
      // `hookCalls` requires macaroons instead.
      "--no-macaroons",
      "--rpcmiddleware.enable",
      ...(hasPlainRest ? ["--no-rest-tls"] : []),
      `--alias=lnd-${index + 1}`,
      `--color=${labColor}`,
      `--tlsextraip=${backends[index]?.host}`,
      `--healthcheck.leader.interval=${labTimings.leaderCheckMs}ms`,
      `--healthcheck.leader.timeout=${labTimings.leaderCheckTimeoutMs}ms`,
    ],
  }).catch((error: Error) => {
    throw new ProxyError(`the lab's nodes cannot start: ${error.message}`);
  });
  const isServingEvent = (event: TimelineEvent) =>
    event.kind === "state" && event.state === "SERVER_ACTIVE";
  try {
    const serving = await withTimeout(clock, startTimeoutMs, (signal) =>
      awaitEvent(cluster.timeline, isServingEvent, { signal }),
    ).catch(ignoreTimeout);
    const [first] = cluster.nodes;
    if (serving === undefined || first === undefined) {
      throw new ProxyError("no node of the lab reached SERVER_ACTIVE within a minute");
    }
    const certificates = cluster.nodes.map((node) => readFileSync(node.certPath, "utf8"));
    return {
      cluster,
      clock,
      random,
      backends,
      folder,
      certificate: copyCertificate(first, folder),
      nodeCertificates: writeText(join(folder, "nodes.pem"), certificates.join("")),
      hasPlainRest,
      seenCalls: hookCalls(cluster),
      [Symbol.asyncDispose]: async () => {
        await cluster.stop();
        await rm(folder, { recursive: true, force: true });
      },
    };
  } catch (error) {
    await cluster.stop();
    throw error;
  }
}

/** Returns the endpoint at which a node serves REST, without the proxy. */
export function getRestEndpoint(
  { backends, cluster, hasPlainRest }: ProxyLab,
  node: ClusterNode,
): ProxyEndpoint {
  const { host, restPort } = getListenAddress(backends, cluster.nodes.indexOf(node));
  return { host, port: restPort, isTls: !hasPlainRest };
}

function getListenAddress(backends: readonly NodeAddresses[], index: number) {
  const addresses = backends[index];
  if (addresses === undefined) throw new Error(`the lab has no address for node ${index}`);
  return { host: addresses.host, rpcPort: addresses.grpcPort, restPort: addresses.restPort };
}

/** More nodes would take longer without showing anything new. */
const maxNodes = 10;

async function pickPorts(random: Random, count: number): Promise<readonly NodeAddresses[]> {
  const first = await findFreePort({ count: 2 * count, random });
  return Array.from({ length: count }, (_, index) => ({
    host: "127.0.0.1",
    grpcPort: first + index,
    restPort: first + count + index,
  }));
}

async function pickHosts(random: Random, count: number): Promise<readonly NodeAddresses[]> {
  // This picks a random /24 within 127.64.0.0/10, all of which is loopback.
  const subnet = `127.${64 + (random.nextUint32() % 64)}.${1 + (random.nextUint32() % 254)}`;
  const hosts = Array.from({ length: count }, (_, index) => `${subnet}.${index + 1}`);
  // Adding an alias cannot help, because the subnet is random.
  const grpcPort = await findFreePort({ hosts, random }).catch(({ message }: Error) => {
    throw new ProxyError(
      `${message}, because the proxy checks the same port on every node. Run the check on Linux, or pass --lint-only`,
    );
  });
  const restPort = await findFreePort({ hosts, random });
  return hosts.map((host) => ({ host, grpcPort, restPort }));
}

function copyCertificate({ certPath: cert }: { readonly certPath: string }, folder: string) {
  const key = join(dirname(cert), "tls.key");
  const both = `${readFileSync(cert, "utf8")}${readFileSync(key, "utf8")}`;
  return { cert, key, both: writeText(join(folder, "proxy.pem"), both) };
}

/** Writes a file that only this user can read, and returns its path. */
export function writeText(path: string, text: string): string {
  writeFileSync(path, text, { mode: 0o600 });
  return path;
}
