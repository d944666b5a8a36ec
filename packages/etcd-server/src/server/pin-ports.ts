import type { ListenAddress } from "../api/listeners/listeners.ts";

/**
 * Replaces port 0 with the port that the previous process was given, so that a restarted server
 * keeps its client URLs. `endpoints` are the previous process's, or empty at the first start.
 */
export function pinPorts(
  addresses: readonly ListenAddress[],
  endpoints: readonly string[] = [],
): readonly ListenAddress[] {
  return addresses.map((address, index) => {
    const previous = address.serves === "metrics" ? undefined : endpoints[index];
    if (address.port || address.socketPath !== undefined || previous === undefined) return address;
    return { ...address, port: Number(new URL(previous).port) };
  });
}
