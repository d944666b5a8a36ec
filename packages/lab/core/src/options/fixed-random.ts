import { hkdfSync } from "node:crypto";
import type { HostEnvironment } from "@leaderlab/lnd-node";

/**
 * Derives the secrets of `owner`, such as a peer, from a lab's seed. Returns undefined without a seed.
 * Users commit the resulting keys and macaroons, so the derivation must never change.
 */
export function createFixedRandom(
  seed: number | undefined,
  owner: string,
): HostEnvironment["fixedRandom"] {
  if (seed === undefined) return undefined;
  return (purpose) => ({
    nextBytes: (length) =>
      new Uint8Array(hkdfSync("sha256", `leaderlab seed ${seed}`, owner, purpose, length)),
  });
}
