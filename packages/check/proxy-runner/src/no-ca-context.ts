import { createSecureContext, type SecureContext } from "node:tls";

let context: SecureContext | undefined;

/**
 * Returns a shared TLS context without CAs, for connections that skip verification. Node would
 * otherwise reload the system's CAs for each connection.
 */
export function noCaContext(): SecureContext {
  context ??= createSecureContext({ ca: [] });
  return context;
}
