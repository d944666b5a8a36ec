import { KeyObject, webcrypto } from "node:crypto";
import type * as X509 from "@peculiar/x509";

/** Describes the self-signed certificate to create. */
export interface CertificateRequest {
  readonly curve: "P-256" | "P-521";
  readonly hash: "SHA-256" | "SHA-512";
  /** The subject, which is also the issuer, as ordered attributes: `[["O", "etcd"]]`. */
  readonly name: readonly (readonly [attribute: "O" | "CN", value: string])[];
  readonly dnsNames: readonly string[];
  readonly ipAddresses: readonly string[];
  /** The start of the validity period, in Unix milliseconds. */
  readonly notBefore: number;
  readonly notAfter: number;
  readonly keyUsage: readonly ("digitalSignature" | "keyEncipherment" | "certSign" | "crlSign")[];
  readonly extendedKeyUsage: readonly ("serverAuth" | "clientAuth")[];
  /** 16 bytes. The top bit is cleared, because serial numbers must be positive. */
  readonly serialNumber: Uint8Array;
  /**
   * 48 bytes from which a P-256 key is derived. The same request then always gives the same files.
   * Default: a random key.
   */
  readonly keySeed?: Uint8Array;
}

/** A PEM-encoded certificate and its key. The key is an `EC PRIVATE KEY` block, as Go writes it. */
export interface CertificateFiles {
  readonly cert: string;
  readonly key: string;
}

const keyUsageBits = {
  digitalSignature: 1,
  keyEncipherment: 4,
  certSign: 32,
  crlSign: 64,
} as const;
/** Matches ASN.1 PrintableString, which Go prefers to UTF8String. */
const printableStringPattern = /^[A-Za-z0-9 '()+,./:=?-]*$/;
const extendedKeyUsageOids = {
  serverAuth: "1.3.6.1.5.5.7.3.1",
  clientAuth: "1.3.6.1.5.5.7.3.2",
} as const;

/**
 * Creates an ECDSA key and a self-signed X.509 v3 CA certificate with a subject key identifier. The
 * X.509 library loads on first use, because most processes read their certificate from disk.
 */
export async function createCertificate(request: CertificateRequest): Promise<CertificateFiles> {
  await import("reflect-metadata"); // the library's dependency injection must be loaded first
  const x509 = await import("@peculiar/x509");
  x509.cryptoProvider.set(webcrypto as never);
  const { keys, provider } = await createSigner(request);
  const serialNumber = Buffer.from(request.serialNumber);
  serialNumber[0] = (serialNumber[0] ?? 0) & 0x7f;
  const { name, extensions } = getTemplate(request, x509);
  const certificate = await x509.X509CertificateGenerator.createSelfSigned(
    {
      serialNumber: serialNumber.toString("hex"),
      name,
      notBefore: new Date(request.notBefore),
      notAfter: new Date(request.notAfter),
      signingAlgorithm: { name: "ECDSA", hash: request.hash },
      keys: keys as never,
      extensions: [
        ...extensions.beforeKey,
        await x509.SubjectKeyIdentifierExtension.create(keys.publicKey as never),
        ...extensions.afterKey,
      ],
    },
    provider as never,
  );
  return {
    cert: `${certificate.toString("pem")}\n`,
    key: KeyObject.from(keys.privateKey).export({ type: "sec1", format: "pem" }).toString(),
  };
}

/** Returns a key pair, and the Web Crypto provider that signs with it. */
async function createSigner({ curve, keySeed }: CertificateRequest) {
  const { subtle } = webcrypto;
  const algorithm = { name: "ECDSA", namedCurve: curve };
  if (keySeed === undefined)
    return {
      keys: await subtle.generateKey(algorithm, true, ["sign", "verify"]),
      provider: webcrypto,
    };
  const { p256 } = await import("@noble/curves/nist.js");
  const { secretKey } = p256.keygen(keySeed);
  const publicKey = await subtle.importKey(
    "raw",
    p256.getPublicKey(secretKey, false),
    algorithm,
    true,
    ["verify"],
  );
  const jwk = {
    ...(await subtle.exportKey("jwk", publicKey)),
    key_ops: ["sign"],
    d: Buffer.from(secretKey).toString("base64url"),
  };
  const privateKey = await subtle.importKey("jwk", jwk, algorithm, true, ["sign"]);
  // Web Crypto's signatures are random, whereas these follow RFC 6979.
  const sign = async (_algorithm: unknown, _key: unknown, data: ArrayBuffer) =>
    p256.sign(new Uint8Array(data), secretKey).slice().buffer;
  const provider = { subtle: { sign, exportKey: subtle.exportKey.bind(subtle) } };
  return { keys: { privateKey, publicKey }, provider };
}

/** The parts of a certificate that do not depend on its key, serial number or validity. */
interface CertificateTemplate {
  readonly name: X509.Name;
  readonly extensions: {
    readonly beforeKey: readonly X509.Extension[];
    readonly afterKey: readonly X509.Extension[];
  };
}

/**
 * The most recent template. Nodes in one process differ only in their keys, and encoding the
 * template is most of the work.
 */
let cachedTemplate: { readonly key: string; readonly template: CertificateTemplate } | undefined;

function getTemplate(request: CertificateRequest, x509: typeof X509): CertificateTemplate {
  const { name, keyUsage, extendedKeyUsage, dnsNames, ipAddresses } = request;
  const key = JSON.stringify([name, keyUsage, extendedKeyUsage, dnsNames, ipAddresses]);
  if (cachedTemplate?.key === key) return cachedTemplate.template;
  const usage = keyUsage.reduce((bits, flag) => bits | keyUsageBits[flag], 0);
  const names = alternativeNames(request, x509.GeneralName);
  const template = {
    name: new x509.Name(name.map(nameAttribute)),
    extensions: {
      beforeKey: [
        new x509.KeyUsagesExtension(usage, true),
        new x509.ExtendedKeyUsageExtension(
          extendedKeyUsage.map((flag) => extendedKeyUsageOids[flag]),
        ),
        new x509.BasicConstraintsExtension(true, undefined, true),
      ],
      // RFC 5280 forbids an empty list of names, and Node cannot read one.
      afterKey: names.length === 0 ? [] : [new x509.SubjectAlternativeNameExtension(names)],
    },
  };
  cachedTemplate = { key, template };
  return template;
}

function nameAttribute([attribute, value]: readonly [
  string,
  string,
]): X509.JsonAttributeAndObjectValue {
  return {
    [attribute]: [
      printableStringPattern.test(value) ? { printableString: value } : { utf8String: value },
    ],
  };
}

function alternativeNames(
  request: CertificateRequest,
  Name: new (type: "dns" | "ip", value: string) => X509.GeneralName,
): X509.GeneralName[] {
  return [
    ...request.dnsNames.map((name) => new Name("dns", name)),
    ...request.ipAddresses.map((address) => new Name("ip", address)),
  ];
}
