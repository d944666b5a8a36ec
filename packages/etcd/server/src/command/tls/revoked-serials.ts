/** A certificate revocation list that cannot be read. */
export class RevocationListError extends Error {
  override readonly name = "RevocationListError";
}

const sequenceTag = 0x30;
const integerTag = 0x02;
const timeTags: readonly number[] = [0x17, 0x18];

/** A DER value's tag and the byte range of its content. */
interface DerValue {
  readonly tag: number;
  readonly from: number;
  readonly to: number;
}

/**
 * Returns the serial numbers in a DER certificate revocation list, as hex without leading zeros.
 * Like etcd, it does not verify the signature. Throws RevocationListError. Mirrors: RFC 5280,
 * section 5.1.
 */
export function revokedSerials(der: Buffer): ReadonlySet<string> {
  const [list] = readChildren(der, { tag: sequenceTag, from: 0, to: der.length });
  const [tbsCertList] = list === undefined ? [] : readChildren(der, list);
  if (list?.tag !== sequenceTag || tbsCertList?.tag !== sequenceTag) {
    throw new RevocationListError("x509: malformed crl");
  }
  // The fields are version?, signature, issuer, thisUpdate, nextUpdate? and revokedCertificates?.
  const parts = readChildren(der, tbsCertList);
  const lastTimeIndex = parts.findLastIndex(({ tag }) => timeTags.includes(tag));
  const revoked = parts[lastTimeIndex + 1];
  if (revoked?.tag !== sequenceTag) return new Set();
  const serials = readChildren(der, revoked).map((entry) => {
    const [serial] = readChildren(der, entry);
    if (serial?.tag !== integerTag) throw new RevocationListError("x509: malformed serial number");
    return normalizeHex(der.subarray(serial.from, serial.to).toString("hex"));
  });
  return new Set(serials);
}

/** Normalises hex to lower case without leading zeros. */
export const normalizeHex = (hex: string): string => hex.toLowerCase().replace(/^0+(?=.)/, "");

/** Parses the children of a constructed DER value. */
function readChildren(der: Buffer, parent: DerValue): readonly DerValue[] {
  const values: DerValue[] = [];
  for (let offset = parent.from; offset < parent.to;) {
    const value = readValue(der, offset, parent.to);
    values.push(value);
    offset = value.to;
  }
  return values;
}

function readValue(der: Buffer, offset: number, end: number): DerValue {
  const tag = der[offset] ?? 0;
  const firstLengthByte = der[offset + 1] ?? 0xff;
  const lengthBytes = firstLengthByte < 0x80 ? 0 : firstLengthByte & 0x7f;
  const from = offset + 2 + lengthBytes;
  if (lengthBytes > 4 || from > end) throw new RevocationListError("x509: malformed crl");
  const length = lengthBytes === 0 ? firstLengthByte : der.readUIntBE(offset + 2, lengthBytes);
  if (from + length > end) throw new RevocationListError("x509: malformed crl");
  return { tag, from, to: from + length };
}
