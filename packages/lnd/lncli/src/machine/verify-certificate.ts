import type { X509Certificate } from "node:crypto";
import { isIP } from "node:net";
import { goQuote } from "@leaderlab/golang";
import { lncliTexts } from "../core/lncli-texts.ts";

/** The context in which a server's certificate is verified. */
export interface CertificateCheck {
  /** The trusted certificates. Empty if the system's certificate authorities are used. */
  readonly trusted: readonly X509Certificate[];
  /** Whether a chain to a trusted certificate was found. */
  readonly isAuthorized: boolean;
  /** The host name or IP address that the client dialled. */
  readonly host: string;
  readonly nowUnixMs: number;
}

/**
 * Returns the error with which Go would reject a server's certificate, if any. Like Go, it checks
 * validity, then names, then the issuer. Mirrors: crypto/x509 Certificate.Verify.
 */
export function verifyCertificate(
  certificate: X509Certificate,
  check: CertificateCheck,
): string | undefined {
  return (
    checkValidity(certificate, check.nowUnixMs) ??
    checkHostName(certificate, check.host) ??
    (check.isAuthorized ? undefined : describeUnknownAuthority(certificate, check.trusted))
  );
}

function checkValidity(certificate: X509Certificate, nowUnixMs: number): string | undefined {
  const prefix = "x509: certificate has expired or is not yet valid: current time";
  const now = rfc3339(nowUnixMs);
  const [from, to] = [Date.parse(certificate.validFrom), Date.parse(certificate.validTo)];
  if (nowUnixMs < from) return `${prefix} ${now} is before ${rfc3339(from)}`;
  return nowUnixMs > to ? `${prefix} ${now} is after ${rfc3339(to)}` : undefined;
}

function rfc3339(unixMs: number): string {
  return new Date(unixMs).toISOString().replace(/\.\d+Z$/, "Z");
}

function checkHostName(certificate: X509Certificate, host: string): string | undefined {
  const isAddress = isIP(host) !== 0;
  const match = isAddress ? certificate.checkIP(host) : certificate.checkHost(host);
  if (match !== undefined) return undefined;
  const { dnsNames, addresses } = alternativeNames(certificate);
  const names = isAddress ? addresses : dnsNames;
  if (names.length > 0) return `x509: certificate is valid for ${names.join(", ")}, not ${host}`;
  return isAddress
    ? `x509: cannot validate certificate for ${host} because it doesn't contain any IP SANs`
    : `x509: certificate is not valid for any names, but wanted to match ${host}`;
}

function alternativeNames({ subjectAltName = "" }: X509Certificate) {
  const names = subjectAltName.split(", ");
  const valuesAfter = (start: string) =>
    names.flatMap((name) => (name.startsWith(start) ? [name.slice(start.length)] : []));
  return { dnsNames: valuesAfter("DNS:"), addresses: valuesAfter("IP Address:").map(shortAddress) };
}

/** Formats an IP address as Go does, such as `::1` for `0:0:0:0:0:0:0:1`. */
function shortAddress(address: string): string {
  if (isIP(address) !== 6) return address;
  return new URL(`http://[${address}]`).hostname.slice(1, -1);
}

function describeUnknownAuthority(
  certificate: X509Certificate,
  trusted: readonly X509Certificate[],
): string {
  const candidate = trusted.find(({ subject }) => subject === certificate.issuer);
  if (candidate === undefined) return lncliTexts.unknownAuthority;
  const isRsa = candidate.publicKey.asymmetricKeyType === "rsa";
  const reason = isRsa ? "crypto/rsa: verification error" : lncliTexts.ecdsaMismatch;
  const [, name] =
    /^CN=(.*)$/m.exec(candidate.subject) ?? /^O=(.*)$/m.exec(candidate.subject) ?? [];
  const displayName = name ?? `serial:${BigInt(`0x${candidate.serialNumber}`)}`;
  return lncliTexts.otherAuthority(goQuote(reason), goQuote(displayName));
}
