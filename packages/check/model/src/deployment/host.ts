import type { ExpandedConfig } from "../files/expanded-config.ts";
import type { Notice, Position } from "../findings/finding.ts";
import type { PooledServer, ProxiedPool, ProxyListener } from "./proxied-pool.ts";

/** A proxy that a container runs. Its positions point into the checked files. */
export interface DeployedProxy {
  /** The name of its file kind, such as `haproxy`, or `leaderlab proxy`. */
  readonly kind: string;
  readonly traits: ProxyTraits;
  readonly pools: readonly ProxiedPool[];
  readonly listeners?: readonly ProxyListener[] | undefined;
  readonly files: readonly Position[];
  /** Its main files, each with what it includes. Default: none. */
  readonly expanded?: readonly ExpandedConfig[];
  readonly notices: readonly Notice[];
  /** Why its configuration is unknown: it is not among the checked files, or cannot be parsed. */
  readonly unread?: Notice & { readonly isInvalid: boolean };
}

/** A container's port, and the position of its number. */
export interface HostPort {
  readonly port: number;
  readonly position: Position;
}

/** How a compose service is addressed. */
export interface ComposeAddresses {
  readonly service: string;
  readonly networks: ReadonlyMap<string, readonly string[]>;
  /** The target of each alias that `links` and `extra_hosts` define. */
  readonly hostAliases: ReadonlyMap<string, string>;
  readonly networkMode?: string | undefined;
  /** Its `ports`. `published` is undefined if Docker chooses the port. */
  readonly ports: readonly (HostPort & { readonly published?: number | undefined })[];
}

/** How the pods of a workload are selected and addressed. */
export interface PodAddresses {
  readonly namespace?: string | undefined;
  readonly labels: ReadonlyMap<string, string>;
  /** The names of the pods by ordinal. Empty if Kubernetes generates them. */
  readonly names: readonly string[];
  /** The `serviceName` or `subdomain` under which the pods have DNS names. */
  readonly subdomain?: { readonly name: string; readonly position: Position } | undefined;
  readonly ports: readonly (HostPort & {
    readonly name?: string | undefined;
    readonly isLnd: boolean;
  })[];
  readonly hasHostPort: boolean;
  /** The commands, variables and scripts of the containers that may change labels. */
  readonly labelerText: string;
}

/** Containers that share a network namespace, in one or more replicas: a compose service or a workload's pods. */
export interface Host {
  /** For example `service haproxy` or `StatefulSet lnd`. */
  readonly name: string;
  readonly position: Position;
  readonly replicas: number;
  readonly proxies: readonly DeployedProxy[];
  readonly compose?: ComposeAddresses;
  readonly pod?: PodAddresses;
}

/** Returns whether a host name or address is the loopback interface. */
export function isLoopback(host: string): boolean {
  return /^(?:localhost$|127\.\d|\[?::1\]?$)/i.test(host);
}

/** Returns whether a host is an IPv4 or IPv6 address rather than a name. */
export function isIpAddress(host: string): boolean {
  return /^[\d.]+$/.test(host) || /^[\da-f]*:[\da-f:.]*$/i.test(host);
}

/** The proxy-specific text of reports. */
export interface ProxyTraits {
  /** The display name, such as `HAProxy`. */
  readonly title: string;
  /** Says how to make a backend use all `count` addresses of its DNS name. Omitted if it cannot. */
  adviseUsingAllAddresses?(server: PooledServer, count: number): string;
}
