import type { PortReservations } from "@leaderlab/rpc/ports";
import type { ListenAddress } from "../api/listeners/listeners.ts";

/**
 * Replaces port 0, so that a restarted server keeps its client URLs: with a reserved port at the first
 * start, when `endpoints` is empty, and with the previous process's port after that.
 */
export async function pinPorts(
  addresses: readonly ListenAddress[],
  reservations: PortReservations,
  endpoints: readonly string[] = [],
): Promise<readonly ListenAddress[]> {
  const pinned = [...addresses];
  for (const [index, address] of addresses.entries()) {
    if (address.port || address.socketPath !== undefined || address.serves === "metrics") continue;
    const previous = endpoints[index];
    const port =
      previous === undefined
        ? await reservations.reserve(address.host)
        : Number(new URL(previous).port);
    pinned[index] = { ...address, port };
  }
  return pinned;
}
