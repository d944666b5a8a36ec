import type { HostEnvironment, Surroundings } from "@leaderlab/lnd-node";
import { scryptKey } from "@leaderlab/lnd-node/crypto";

/** Reads a machine whose key derivation may have its former name; one that was replaced counts, under either name. */
export function formerMachine(
  given: HostEnvironment | Surroundings | undefined,
): HostEnvironment | undefined {
  if (given === undefined || !("stretchSecret" in given)) return given;
  const { stretchSecret, deriveKey = stretchSecret } = given as Surroundings &
    Partial<HostEnvironment>;
  return { ...given, deriveKey: deriveKey === scryptKey ? stretchSecret : deriveKey };
}
