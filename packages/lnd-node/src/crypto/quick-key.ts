import { hmacSha512 } from "#crypto";
import type { DeriveKey } from "./derive-key.ts";

/**
 * Replaces scrypt, which would need real time on its own thread: wallets of a lab open only with their passwords, and
 * protect nothing.
 */
export const quickKey: DeriveKey = (secret, salt, { bytes }) =>
  Promise.resolve(hmacSha512(salt, secret).subarray(0, bytes));
