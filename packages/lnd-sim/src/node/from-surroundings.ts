import type { HostEnvironment, Surroundings } from "@leaderlab/lnd-node";
import { scryptKey } from "@leaderlab/lnd-node/crypto";

/**
 * Converts the deprecated `surroundings` option to a `HostEnvironment`. If it has a custom key
 * derivation function under either name, `stretchSecret` (deprecated) or `deriveKey`, that function
 * is used.
 */
export function fromSurroundings(
  surroundings: HostEnvironment | Surroundings | undefined,
): HostEnvironment | undefined {
  if (surroundings === undefined || !("stretchSecret" in surroundings)) return surroundings;
  const { stretchSecret, deriveKey = stretchSecret } = surroundings as Surroundings &
    Partial<HostEnvironment>;
  return { ...surroundings, deriveKey: deriveKey === scryptKey ? stretchSecret : deriveKey };
}
