/** Lays out a certificate as RFC 5280 does. An X.509 library would add a tenth to the start of a lab. */
import { hash } from "node:crypto";
import { isIPv4 } from "node:net";
import * as asn1 from "asn1js";

/** The fields of a certificate, excluding its key. */
export interface CertificateFields {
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
}

const oids = {
  "SHA-256": "1.2.840.10045.4.3.2",
  "SHA-512": "1.2.840.10045.4.3.4",
  CN: "2.5.4.3",
  O: "2.5.4.10",
  subjectKeyIdentifier: "2.5.29.14",
  keyUsage: "2.5.29.15",
  subjectAltName: "2.5.29.17",
  basicConstraints: "2.5.29.19",
  extendedKeyUsage: "2.5.29.37",
  serverAuth: "1.3.6.1.5.5.7.3.1",
  clientAuth: "1.3.6.1.5.5.7.3.2",
} as const;
const keyUsageBits = { digitalSignature: 0, keyEncipherment: 2, certSign: 5, crlSign: 6 } as const;
const nameTags = { dns: 2, ip: 7 } as const;
/** Matches ASN.1 PrintableString, which Go prefers to UTF8String. */
const printableStringPattern = /^[A-Za-z0-9 '()+,./:=?-]*$/;
const contextSpecific = 3;

const sequence = (...value: asn1.BaseBlock[]) => new asn1.Sequence({ value });
const oid = (name: keyof typeof oids) => new asn1.ObjectIdentifier({ value: oids[name] });
const tagged = (tagNumber: number, value: asn1.BaseBlock) =>
  new asn1.Constructed({ idBlock: { tagClass: contextSpecific, tagNumber }, value: [value] });

/** Returns the DER of a self-signed CA certificate. `publicKey` is a SubjectPublicKeyInfo. */
export function encodeCertificate(
  fields: CertificateFields,
  publicKey: Uint8Array,
  sign: (data: Uint8Array) => Uint8Array,
): Buffer {
  const algorithm = sequence(oid(fields.hash));
  const name = sequence(...fields.name.map(encodeAttribute));
  const keyInfo = asn1.fromBER(new Uint8Array(publicKey)).result as asn1.Sequence;
  const point = (keyInfo.valueBlock.value[1] as asn1.BitString).valueBlock.valueHexView;
  const serialNumber = BigInt.asUintN(
    127,
    BigInt(`0x${Buffer.from(fields.serialNumber).toString("hex")}`),
  );
  const body = sequence(
    tagged(0, new asn1.Integer({ value: 2 })),
    asn1.Integer.fromBigInt(serialNumber),
    algorithm,
    name,
    sequence(encodeTime(fields.notBefore), encodeTime(fields.notAfter)),
    name,
    keyInfo,
    tagged(3, sequence(...listExtensions(fields, point))),
  );
  const signature = new asn1.BitString({ valueHex: sign(new Uint8Array(body.toBER())) });
  return Buffer.from(sequence(body, algorithm, signature).toBER());
}

function encodeAttribute([type, value]: CertificateFields["name"][number]) {
  const Text = printableStringPattern.test(value) ? asn1.PrintableString : asn1.Utf8String;
  return new asn1.Set({ value: [sequence(oid(type), new Text({ value }))] });
}

/** Times have whole seconds, and a two-digit year until 2049. */
function encodeTime(unixMs: number) {
  const valueDate = new Date(Math.floor(unixMs / 1000) * 1000);
  return new (valueDate.getUTCFullYear() < 2050 ? asn1.UTCTime : asn1.GeneralizedTime)({
    valueDate,
  });
}

function listExtensions(fields: CertificateFields, point: Uint8Array) {
  const yes = new asn1.Boolean({ value: true });
  const extension = (name: keyof typeof oids, value: asn1.BaseBlock, ...critical: asn1.Boolean[]) =>
    sequence(oid(name), ...critical, new asn1.OctetString({ valueHex: value.toBER() }));
  const bits = fields.keyUsage.map((usage) => keyUsageBits[usage]);
  const keyUsage = new asn1.BitString({
    valueHex: Uint8Array.of(bits.reduce((byte: number, bit) => byte | (0x80 >> bit), 0)),
    unusedBits: 7 - Math.max(0, ...bits),
  });
  const encodeName = (tagNumber: number, valueHex: Uint8Array) =>
    new asn1.Primitive({ idBlock: { tagClass: contextSpecific, tagNumber }, valueHex });
  const names = [
    ...fields.dnsNames.map((name) => encodeName(nameTags.dns, encodeDnsName(name))),
    ...fields.ipAddresses.map((address) => encodeName(nameTags.ip, encodeAddress(address))),
  ];
  return [
    extension("keyUsage", keyUsage, yes),
    extension("extendedKeyUsage", sequence(...fields.extendedKeyUsage.map(oid))),
    extension("basicConstraints", sequence(yes), yes),
    extension(
      "subjectKeyIdentifier",
      new asn1.OctetString({ valueHex: hash("sha1", point, "buffer") }),
    ),
    // RFC 5280 forbids an empty list of names, and Node cannot read one.
    ...(names.length === 0 ? [] : [extension("subjectAltName", sequence(...names))]),
  ];
}

function encodeDnsName(name: string): Uint8Array {
  if (/^\p{ASCII}*$/u.test(name)) return Buffer.from(name);
  throw new Error(
    `a certificate cannot name ${JSON.stringify(name)}. Write it in Punycode, as xn--….`,
  );
}

function encodeAddress(address: string): Uint8Array {
  if (isIPv4(address)) return Uint8Array.from(address.split("."), Number);
  // A URL's host has only hexadecimal groups, and at most one `::`.
  const [head = [], tail = []] = new URL(`http://[${address}]`).hostname
    .slice(1, -1)
    .split("::")
    .map((part) => part.match(/\w+/g) ?? []);
  const groups = [...head, ...Array<string>(8 - head.length - tail.length).fill("0"), ...tail];
  return Buffer.from(groups.map((group) => group.padStart(4, "0")).join(""), "hex");
}
