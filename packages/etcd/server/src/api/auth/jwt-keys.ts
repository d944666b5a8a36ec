import { createPrivateKey, createPublicKey, type KeyObject, X509Certificate } from "node:crypto";
import { FlagError } from "../../common/flag-error.ts";
import { keyTexts } from "./key-texts.ts";

/** The keys for signing and verifying JWTs. Without `sign`, tokens can only be verified. */
export interface JwtKeys {
  readonly sign: KeyObject | Uint8Array | undefined;
  readonly verify: KeyObject | Uint8Array;
}

type Family = "RSA" | "ECDSA" | "Ed25519";

const families: { readonly [prefix: string]: Family } = {
  RS: "RSA",
  PS: "RSA",
  ES: "ECDSA",
  Ed: "Ed25519",
};
const keyTypes = { RSA: "rsa", ECDSA: "ec", Ed25519: "ed25519" } as const;
/** The private key formats that Go accepts, in the order that it tries them. */
const privateKeyFormats = {
  RSA: ["pkcs1", "pkcs8"],
  ECDSA: ["sec1", "pkcs8"],
  Ed25519: ["pkcs8"],
} as const;
const goParserNames = { pkcs1: "ParsePKCS1PrivateKey", sec1: "ParseECPrivateKey" } as const;
/** The ASN.1 tag of the field that follows a private key's version, which tells the formats apart. */
const secondFieldTags = { pkcs1: 0x02, sec1: 0x04, pkcs8: 0x30 } as const;
const minRsaBits = 2048;

/**
 * Parses the PEM keys for a signing method. An empty file counts as absent. Throws FlagError with
 * etcd's message.
 *
 * Mirrors: etcd server/auth/options.go, and golang-jwt, which ignores the label of a PEM block.
 * Deviates: RSA keys shorter than 2048 bits are rejected.
 */
export function jwtKeys(
  method: string,
  privatePem: Buffer | undefined,
  publicPem: Buffer | undefined,
): JwtKeys {
  const family = families[method.slice(0, 2)];
  const isPresent = (pem: Buffer | undefined) => pem !== undefined && pem.length > 0;
  if (family === undefined) {
    if (privatePem === undefined || !isPresent(privatePem)) throw keyError(keyTexts.missingKey);
    return { sign: privatePem, verify: privatePem };
  }
  const sign = isPresent(privatePem) ? parsePrivateKey(family, pemToDer(privatePem)) : undefined;
  const suppliedPublicKey = isPresent(publicPem)
    ? parsePublicKey(family, pemToDer(publicPem))
    : undefined;
  const verify = sign === undefined ? suppliedPublicKey : createPublicKey(sign);
  if (verify === undefined) throw keyError(keyTexts.missingKey);
  if (suppliedPublicKey !== undefined && !suppliedPublicKey.equals(verify))
    throw keyError(keyTexts.keyMismatch);
  const { modulusLength = minRsaBits } = verify.asymmetricKeyDetails ?? {};
  if (modulusLength < minRsaBits) throw keyError(keyTexts.rsaTooShort);
  return { sign, verify };
}

function pemToDer(pem: Buffer | undefined): Buffer {
  const block = /-----BEGIN ([^-\n]+)-----\r?\n([^-]*)-----END \1-----/.exec(String(pem));
  if (block === null) throw keyError(keyTexts.notPem);
  return Buffer.from((block[2] ?? "").replace(/^.*:.*$/gm, ""), "base64");
}

function parsePrivateKey(family: Family, der: Buffer): KeyObject {
  for (const type of privateKeyFormats[family]) {
    const key = tryParsePrivateKey(der, type);
    if (key?.asymmetricKeyType === keyTypes[family]) return key;
    if (key !== undefined) throw keyError(keyTexts.otherKind(family, "private"));
  }
  for (const type of ["pkcs1", "sec1"] as const) {
    if (tryParsePrivateKey(der, type)) throw keyError(keyTexts.otherFormat(goParserNames[type]));
  }
  throw keyError(keyTexts.unreadable);
}

/** Parses only the given format, as Go does. Node also accepts the others. */
function tryParsePrivateKey(der: Buffer, type: "pkcs1" | "pkcs8" | "sec1"): KeyObject | undefined {
  const length = der[1] ?? 0;
  const headerBytes = length < 0x80 ? 2 : 2 + (length & 0x7f);
  const versionBytes = 3;
  if (der[headerBytes + versionBytes] !== secondFieldTags[type]) return undefined;
  return tryParse(() => createPrivateKey({ key: der, format: "der", type }));
}

function parsePublicKey(family: Family, der: Buffer): KeyObject {
  const acceptsCertificate = family !== "Ed25519";
  const key =
    tryParse(() => createPublicKey({ key: der, format: "der", type: "spki" })) ??
    (acceptsCertificate ? tryParse(() => new X509Certificate(der).publicKey) : undefined) ??
    (family === "RSA"
      ? tryParse(() => createPublicKey({ key: der, format: "der", type: "pkcs1" }))
      : undefined);
  if (key === undefined) throw keyError(keyTexts.unreadable);
  if (key.asymmetricKeyType === keyTypes[family]) return key;
  throw keyError(keyTexts.otherKind(family, "public"));
}

function tryParse<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}

function keyError(text: string): FlagError {
  return new FlagError(text, "start");
}
