/** Aliases for types that were renamed after a release. */
export type {
  /** @deprecated Use `Unfixed`. */
  Unfixed as Unmended,
} from "./check/fix/fix-file.ts";
export type {
  /** @deprecated Use `HeldNodeSlot`. */
  HeldNodeSlot as HeldPlace,
} from "./harness/lab/held-node.ts";
export type {
  /** @deprecated Use `ProxyEndpoint`. */
  ProxyEndpoint as Entrance,
  /** @deprecated Use `ProxyEndpoints`. */
  ProxyEndpoints as Entrances,
} from "./harness/proxies/proxy-endpoints.ts";
export type {
  /** @deprecated Use `NodeAddresses`. */
  NodeAddresses as NodePlace,
} from "./harness/proxies/proxy-lab.ts";
