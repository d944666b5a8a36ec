import type { Random } from "@leaderlab/clock";
import type { Permission } from "../permissions/permission.ts";
import { serialiseMacaroon } from "./macaroon.ts";
import { encodeMacaroonId } from "./macaroon-id.ts";
import { addCaveat, signMacaroon } from "./signature.ts";

/** The length of a root key in bytes. */
export const rootKeyBytes = 32;

/** The id of the root key that signs lnd's own macaroon files. */
export const defaultRootKeyId = "0";

const nonceBytes = 16;

export interface BakeOptions {
  /** The 32-byte root key. */
  readonly rootKey: Buffer;
  /** The permissions to grant. Must not be empty. */
  readonly permissions: readonly Permission[];
  readonly random: Pick<Random, "nextBytes">;
  /** The id of `rootKey`. Default "0". */
  readonly rootKeyId?: string;
  /** Caveat conditions, such as `ipaddr 10.0.0.1`. Default: none. */
  readonly caveats?: readonly string[];
}

/**
 * Bakes a macaroon in the binary format of lnd's files. Mirrors: lnd macaroons.Service.NewMacaroon.
 */
export function bakeMacaroon(options: BakeOptions): Buffer {
  const { rootKey, permissions, random, rootKeyId = defaultRootKeyId, caveats = [] } = options;
  if (permissions.length === 0) throw new Error("a macaroon needs at least one permission");
  const id = encodeMacaroonId({
    nonce: Buffer.from(random.nextBytes(nonceBytes)),
    rootKeyId: Buffer.from(rootKeyId),
    permissions,
  });
  return serialiseMacaroon(caveats.reduce(addCaveat, signMacaroon(rootKey, id, "lnd")));
}
