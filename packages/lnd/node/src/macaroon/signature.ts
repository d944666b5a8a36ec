import { hmacSha256, isSameSecret } from "#crypto";
import { LndError } from "../errors/index.ts";
import type { Caveat, Macaroon } from "./macaroon.ts";

/** The HMAC key that turns a root key of any length into 32 bytes. Mirrors: libmacaroons. */
const keyGenerator = "macaroons-key-generator";

const noBytes = Buffer.alloc(0);

/** Creates a signed macaroon without caveats. */
export function signMacaroon(rootKey: Buffer, id: Buffer, location: string): Macaroon {
  return { location, id, caveats: [], signature: hash(hash(keyGenerator, rootKey), id) };
}

/** Returns a copy of the macaroon with one more caveat. This does not need the root key. */
export function addCaveat(macaroon: Macaroon, condition: string): Macaroon {
  const caveat: Caveat = { id: Buffer.from(condition), verificationId: noBytes, location: "" };
  return {
    ...macaroon,
    caveats: [...macaroon.caveats, caveat],
    signature: hash(macaroon.signature, caveat.id),
  };
}

/**
 * Verifies a macaroon's signature and returns its caveat conditions, which the caller must still
 * check. Throws an `LndError`. Mirrors: gopkg.in/macaroon.v2 Macaroon.VerifySignature, without
 * discharges.
 */
export function verifySignature(macaroon: Macaroon, rootKey: Buffer): readonly string[] {
  let signature = hash(hash(keyGenerator, rootKey), macaroon.id);
  for (const caveat of macaroon.caveats) {
    // A third-party caveat needs a second macaroon to discharge it, and lnd accepts only one.
    if (caveat.verificationId.length > 0) {
      throw new LndError("noDischarge", caveat.id.toString("hex"));
    }
    signature = hash(signature, caveat.id);
  }
  if (!isSameSecret(signature, macaroon.signature)) throw new LndError("signatureMismatch");
  return macaroon.caveats.map((caveat) => caveat.id.toString());
}

function hash(key: string | Buffer, bytes: Buffer): Buffer {
  return hmacSha256(key, bytes);
}
