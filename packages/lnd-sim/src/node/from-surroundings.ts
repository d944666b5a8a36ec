import type { HostEnvironment, Surroundings } from "@leaderlab/lnd-node";
import { scryptKey } from "@leaderlab/lnd-node/crypto";

/**
 * Converts the deprecated `surroundings` option. A custom key derivation function is used, whether
 * it is named `stretchSecret` or `deriveKey`.
 */
export function fromSurroundings(
  surroundings: HostEnvironment | Surroundings | undefined,
): HostEnvironment | undefined {
  if (surroundings === undefined || !("stretchSecret" in surroundings)) return surroundings;
  const { stretchSecret, deriveKey = stretchSecret } = surroundings as Surroundings &
    Partial<HostEnvironment>;
  return { ...surroundings, deriveKey: deriveKey === scryptKey ? stretchSecret : deriveKey };
}
