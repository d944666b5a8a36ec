/** The ports that one node listens on. A list is undefined if the checked files do not determine it. */
export interface ListeningPorts {
  readonly gRPC: readonly number[] | undefined;
  readonly REST: readonly number[] | undefined;
  readonly peers: readonly number[] | undefined;
  /** The ports that may be open for something else, such as lnd's profiler. */
  readonly others: readonly number[];
  /** The ports that lnd binds to a specific address other than loopback. Default: none. */
  readonly closedOnLoopback?: readonly number[];
}

/** One of the listeners that probes connect to. */
export type Listener = Exclude<keyof ListeningPorts, "others" | "closedOnLoopback">;

/** A client's connection to a port on which lnd does not serve the protocol that it needs. */
export interface PortMismatch {
  readonly port: number;
  /** Undefined if any listener would do. */
  readonly listener: Listener | undefined;
  /** The host that the client was given. Undefined if it used its default address. */
  readonly host?: string | undefined;
}

const listeners = ["gRPC", "REST", "peers"] as const;

export function findListener(ports: ListeningPorts, port: number): Listener | undefined {
  return listeners.find((listener) => ports[listener]?.includes(port));
}

/**
 * Returns whether a client certainly uses the wrong port. A gRPC client needs the gRPC port. For
 * other clients, only a port on which nothing listens is wrong.
 */
export function isWrongPort(ports: ListeningPorts, { port, listener }: PortMismatch): boolean {
  const needed = listener === undefined ? listeners : [listener];
  if (!(port > 0) || needed.some((item) => ports[item] === undefined)) return false;
  if (listener === "gRPC") return ports.gRPC?.includes(port) === false;
  return findListener(ports, port) === undefined && !ports.others.includes(port);
}

/** Describes a listener's ports, as in `lnd serves REST on port 8443`. */
export function describeListener(listener: Listener, ports: readonly number[]): string {
  if (ports.length === 0)
    return listener === "peers" ? "lnd accepts no peers" : `lnd has no ${listener} port`;
  const activity = listener === "peers" ? "accepts peers" : `serves ${listener}`;
  return `lnd ${activity} on port ${[...new Set(ports)].join(" and ")}`;
}

/** Lists the RPC ports that lnd binds to localhost only. An unset option counts only if `isComplete`. */
export function listLoopbackPorts(getValues: (option: string) => string[], isComplete: boolean) {
  return Object.entries({ rpclisten: 10_009, restlisten: 8080 }).flatMap(([option, port]) => {
    const addresses = getValues(option);
    if (addresses.length === 0) return isComplete ? [port] : [];
    const isLocal = addresses.every((address) => /^(localhost|127\.|\[::1\])/.test(address));
    return isLocal ? addresses.map((address) => Number(/:(\d+)$/.exec(address)?.[1] ?? port)) : [];
  });
}
