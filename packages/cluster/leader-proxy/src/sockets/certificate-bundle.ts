import { X509Certificate } from "node:crypto";
import { checkServerIdentity, type PeerCertificate, type TLSSocket } from "node:tls";
import { createRealClock } from "@leaderlab/clock/real";

/** Parses concatenated PEM certificates. Malformed ones are skipped, so they are never trusted. */
export function parseBundle(pem: Buffer): readonly X509Certificate[] {
  const blocks = String(pem).match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g);
  return (blocks ?? []).flatMap((block) => {
    try {
      return [new X509Certificate(block)];
    } catch {
      return [];
    }
  });
}

/**
 * Returns why a server must be rejected after its handshake, or undefined if it is trusted.
 *
 * OpenSSL looks a self-signed certificate up by its subject and tries only the first match, but
 * the certificates that lnd generates can share a subject. So a certificate that is itself in the
 * bundle is accepted too, if it is current and valid for `host`.
 */
export function verifyServer(
  socket: Pick<TLSSocket, "authorized" | "authorizationError"> & {
    getPeerCertificate(): PeerCertificate;
  },
  host: string,
  bundle: readonly X509Certificate[],
): Error | undefined {
  if (socket.authorized) return undefined;
  const peer = socket.getPeerCertificate();
  const listed = bundle.find(({ raw }) => peer.raw?.equals(raw));
  if (listed === undefined)
    return new Error(`its certificate is not trusted (${socket.authorizationError})`);
  // Like OpenSSL, this uses the system's time even if the proxy runs on a virtual clock.
  const now = createRealClock().unixNow();
  if (!(Date.parse(listed.validFrom) <= now && now <= Date.parse(listed.validTo)))
    return new Error(`its certificate is only valid from ${listed.validFrom} to ${listed.validTo}`);
  return checkServerIdentity(host, peer);
}
