import type { X509Certificate } from "node:crypto";
import { isIP } from "node:net";
import type { TLSSocket } from "node:tls";
import { readFile } from "@leaderlab/files";
import { goReadError, goTexts } from "@leaderlab/golang";
import { ClientCertificateError } from "../../api/listeners/client-certificate-error.ts";
import { configTexts } from "../../common/config-texts.ts";
import type { TlsConfig } from "../config/etcd-config.ts";
import { normalizeHex, RevocationListError, revokedSerials } from "./revoked-serials.ts";

/** Maps Node's certificate verification errors to Go's messages. */
const untrustedReasons: { readonly [code: string]: string } = {
  CERT_HAS_EXPIRED: goTexts.outOfDate,
  CERT_NOT_YET_VALID: goTexts.outOfDate,
  INVALID_PURPOSE: goTexts.wrongUsage,
};

/**
 * Returns a check that runs after the TLS handshake. It rejects a client whose certificate is
 * missing, untrusted, revoked, or for a name that is not allowed. Mirrors: etcd transport TLSInfo,
 * checkCRL.
 */
export function createClientCheck(config: TlsConfig): (socket: TLSSocket) => Error | undefined {
  return (socket) => {
    const certificate = socket.getPeerX509Certificate();
    if (certificate === undefined) return new ClientCertificateError(goTexts.noClientCertificate);
    if (!socket.authorized) {
      const reason =
        untrustedReasons[String(socket.authorizationError)] ?? goTexts.unknownAuthority;
      return new ClientCertificateError(goTexts.distrusted(reason));
    }
    if (!isAllowed(certificate, config)) {
      return new ClientCertificateError(configTexts.nameNotAllowed, certificate);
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

/** Allows more than a million revoked certificates, at about 40 bytes each. */
const maxCrlBytes = 64 * 1024 ** 2;

function checkRevoked(certificate: X509Certificate, crlFile: string): Error | undefined {
  const serial = normalizeHex(certificate.serialNumber);
  try {
    if (!revokedSerials(readFile(crlFile, maxCrlBytes)).has(serial)) return undefined;
    return new ClientCertificateError(configTexts.revoked(serial), certificate);
  } catch (error) {
    const reason =
      error instanceof RevocationListError ? error.message : goReadError(crlFile, error);
    return new ClientCertificateError(reason, certificate);
  }
}
