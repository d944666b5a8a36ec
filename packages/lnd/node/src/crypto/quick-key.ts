import { hmacSha512 } from "#crypto";
import type { DeriveKey } from "./derive-key.ts";

/**
 * A fast stand-in for scrypt, for simulations in virtual time. A wallet still needs the right
 * password, but is not protected against brute force.
 */
export const quickKey: DeriveKey = (secret, salt, { bytes }) =>
  Promise.resolve(hmacSha512(salt, secret).subarray(0, bytes));
