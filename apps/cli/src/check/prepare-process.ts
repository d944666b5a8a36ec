import tls from "node:tls";

/**
 * The TLS key exchange groups, in the order that Go prefers them. Some builds of Node prefer P-384,
 * which takes three times as long, and a check opens about forty connections.
 */
const keyExchangeGroups = "X25519:P-256:P-384:P-521";

/** Tunes TLS for a short-lived check. This affects the whole process. */
export function prepareProcess(): void {
  tls.DEFAULT_ECDH_CURVE = keyExchangeGroups;
}
