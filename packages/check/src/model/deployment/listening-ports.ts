/** The ports that are open next to one node. A list is undefined if the checked files do not determine it. */
export interface ListeningPorts {
  readonly gRPC: readonly number[] | undefined;
  readonly REST: readonly number[] | undefined;
  readonly peers: readonly number[] | undefined;
  /** The ports that may be open for something else, such as lnd's profiler. */
  readonly others: readonly number[];
  /** Those of lnd's ports that are closed on localhost, because lnd binds them to another address. Default: none. */
  readonly closedOnLoopback?: readonly number[];
}

/** One of the listeners that probes connect to. */
export type Listener = Exclude<keyof ListeningPorts, "others" | "closedOnLoopback">;

/** A connection to a port on which lnd does not have the listener that the client needs. */
export interface PortMismatch {
  readonly port: number;
  /** Undefined if any listener would do. */
  readonly listener: Listener | undefined;
  /** The host that the client was given. Undefined if it used its default address. */
  readonly host?: string | undefined;
}

const listeners = ["gRPC", "REST", "peers"] as const;

/** Returns the listener that has a port. */
export function findListener(ports: ListeningPorts, port: number): Listener | undefined {
  return listeners.find((listener) => ports[listener]?.includes(port));
}

/** Returns whether a client certainly misses lnd. Only a gRPC client also misses it at another of its listeners. */
export function isWrongPort(ports: ListeningPorts, { port, listener }: PortMismatch): boolean {
  const needed = listener === undefined ? listeners : [listener];
  if (!(port > 0) || needed.some((item) => ports[item] === undefined)) return false;
  if (listener === "gRPC") return ports.gRPC?.includes(port) === false;
  return findListener(ports, port) === undefined && !ports.others.includes(port);
}

/** Says where a listener is, as in `lnd serves REST on port 8443`. */
export function describeListener(listener: Listener, ports: readonly number[]): string {
  if (ports.length === 0)
    return listener === "peers" ? "lnd accepts no peers" : `lnd has no ${listener} port`;
  const activity = listener === "peers" ? "accepts peers" : `serves ${listener}`;
  return `lnd ${activity} on port ${[...new Set(ports)].join(" and ")}`;
}
