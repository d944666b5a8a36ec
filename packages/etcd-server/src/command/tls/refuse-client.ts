import type { X509Certificate } from "node:crypto";
import { isIP } from "node:net";
import type { TLSSocket } from "node:tls";
import { readFile } from "@leaderlab/files";
import { goReadError, goTexts } from "@leaderlab/golang";
import { ClientRefusal } from "../../api/listeners/client-refusal.ts";
import { configTexts } from "../../common/config-texts.ts";
import type { TlsConfig } from "../config/etcd-config.ts";
import { plainHex, RevocationListError, revokedSerials } from "./revoked-serials.ts";

/** Why Node does not trust a certificate, with Go's text. */
const untrustedReasons: { readonly [code: string]: string } = {
  CERT_HAS_EXPIRED: goTexts.outOfDate,
  CERT_NOT_YET_VALID: goTexts.outOfDate,
  INVALID_PURPOSE: goTexts.wrongUsage,
};

/**
 * Checks a client after a handshake in which a certificate was requested. Rejected are clients without one, with one
 * that the trusted authority did not sign, with a name that is not allowed, or with a revoked one. The revocation list
 * is read each time. Mirrors: etcd transport TLSInfo, checkCRL.
 */
export function createClientCheck(config: TlsConfig): (socket: TLSSocket) => Error | undefined {
  return (socket) => {
    const certificate = socket.getPeerX509Certificate();
    if (certificate === undefined) return new ClientRefusal(goTexts.noClientCertificate);
    if (!socket.authorized) {
      const reason =
        untrustedReasons[String(socket.authorizationError)] ?? goTexts.unknownAuthority;
      return new ClientRefusal(goTexts.distrusted(reason));
    }
    if (!isAllowed(certificate, config)) {
      return new ClientRefusal(configTexts.nameNotAllowed, certificate);
    }
    return config.crlFile === "" ? undefined : checkRevoked(certificate, config.crlFile);
  };
}

function isAllowed(certificate: X509Certificate, config: TlsConfig): boolean {
  const { allowedHostnames, allowedCommonNames } = config;
  if (allowedCommonNames.length > 0) {
    const name = /^CN=(.*)$/m.exec(certificate.subject)?.[1] ?? "";
    return allowedCommonNames.includes(name);
  }
  if (allowedHostnames.length === 0) return true;
  return allowedHostnames.some((host) =>
    isIP(host) === 0
      ? certificate.checkHost(host, { subject: "never" }) !== undefined
      : certificate.checkIP(host) !== undefined,
  );
}

/** A list has an entry of some 40 bytes for each revoked certificate. */
const maxCrlBytes = 64 * 1024 ** 2;

function checkRevoked(certificate: X509Certificate, crlFile: string): Error | undefined {
  const serial = plainHex(certificate.serialNumber);
  try {
    if (!revokedSerials(readFile(crlFile, maxCrlBytes)).has(serial)) return undefined;
    return new ClientRefusal(configTexts.revoked(serial), certificate);
  } catch (error) {
    const reason =
      error instanceof RevocationListError ? error.message : goReadError(crlFile, error);
    return new ClientRefusal(reason, certificate);
  }
}
