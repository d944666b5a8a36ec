import { LndError, macaroonReasons } from "../errors/index.ts";

/** A restriction that was added to a macaroon. */
export interface Caveat {
  /** The condition, such as `time-before 2026-01-01T00:00:00Z`. */
  readonly id: Buffer;
  /**
   * Empty for a first-party caveat. Otherwise a third party must discharge it, which lnd does not
   * support.
   */
  readonly verificationId: Buffer;
  /** The address of the third party. */
  readonly location: string;
}

/**
 * A macaroon, which consists of an identifier with its permissions, restricting caveats, and a
 * signature over both.
 */
export interface Macaroon {
  /** A location hint, which is not signed. lnd sets it to `lnd`. */
  readonly location: string;
  readonly id: Buffer;
  readonly caveats: readonly Caveat[];
  /** 32 bytes. */
  readonly signature: Buffer;
}

/** The field types. */
const field = { end: 0, location: 1, identifier: 2, verificationId: 4, signature: 6 } as const;
const versionByte = 2;
const signatureBytes = 32;

interface Field {
  readonly kind: number;
  readonly bytes: Buffer;
}

/**
 * Encodes a macaroon in the binary format V2:
 *
 *     02 · location? identifier 00 · (location? identifier verificationId? 00)* 00 · signature
 *
 * where a field is its type, its length and its bytes. Mirrors: gopkg.in/macaroon.v2 marshal-v2.go.
 */
export function serialiseMacaroon(macaroon: Macaroon): Buffer {
  const parts: Buffer[] = [Buffer.from([versionByte])];
  const put = (kind: number, bytes: Buffer) => {
    parts.push(Buffer.from([kind]), varint(bytes.length), bytes);
  };
  const end = () => parts.push(Buffer.from([field.end]));
  if (macaroon.location !== "") put(field.location, Buffer.from(macaroon.location));
  put(field.identifier, macaroon.id);
  end();
  for (const caveat of macaroon.caveats) {
    if (caveat.location !== "") put(field.location, Buffer.from(caveat.location));
    put(field.identifier, caveat.id);
    if (caveat.verificationId.length > 0) put(field.verificationId, caveat.verificationId);
    end();
  }
  end();
  put(field.signature, macaroon.signature);
  return Buffer.concat(parts);
}

/** Encodes a number as a protobuf varint. */
export function varint(value: number): Buffer {
  const bytes: number[] = [];
  let rest = value;
  while (rest >= 0x80) {
    bytes.push((rest & 0x7f) | 0x80);
    rest = Math.floor(rest / 0x80);
  }
  return Buffer.from([...bytes, rest]);
}

/**
 * Decodes a macaroon in the binary format V2, and ignores trailing bytes. Throws an `LndError` for
 * anything else, including V1. Mirrors: gopkg.in/macaroon.v2 Macaroon.UnmarshalBinary.
 */
export function parseMacaroon(bytes: Buffer): Macaroon {
  const version = bytes[0];
  if (version === undefined) throw new LndError("emptyMacaroon");
  if (version === versionByte) return new MacaroonReader(bytes).read();
  if (!/[0-9a-f]/.test(String.fromCharCode(version))) throw new LndError("unknownMacaroonFormat");
  checkV1Packet(bytes);
  throw new LndError("unknownMacaroonVersion");
}

/**
 * Validates the first packet of a V1 macaroon. A packet starts with its total length, as four hex
 * digits.
 */
function checkV1Packet(bytes: Buffer): void {
  const fail = (reason: string) => new LndError("unmarshalV1", reason);
  if (bytes.length < 6) throw fail(macaroonReasons.packetTooShort);
  const digits = bytes.toString("latin1", 0, 4);
  if (!/^[0-9a-f]{4}$/.test(digits)) throw fail(macaroonReasons.packetSize);
  const length = Number.parseInt(digits, 16);
  if (length > bytes.length) throw fail(macaroonReasons.packetTooBig);
  if (length < 4) throw fail(macaroonReasons.packetTooSmall);
}

class MacaroonReader {
  private readonly bytes: Buffer;
  private offset = 1;

  constructor(bytes: Buffer) {
    this.bytes = bytes;
  }

  read(): Macaroon {
    const header = this.readSection();
    const location = header[0]?.kind === field.location ? header.shift()?.bytes : undefined;
    const [identifier, ...extra] = header;
    if (identifier?.kind !== field.identifier || extra.length > 0) {
      throw unmarshalError(macaroonReasons.invalidHeader);
    }
    const caveats: Caveat[] = [];
    for (;;) {
      const section = this.readSection();
      if (section.length === 0) break;
      caveats.push(toCaveat(section));
    }
    const signature = this.readField();
    if (signature.kind !== field.signature) throw unmarshalError(macaroonReasons.noSignature);
    if (signature.bytes.length !== signatureBytes)
      throw unmarshalError(macaroonReasons.signatureLength);
    return {
      location: location?.toString() ?? "",
      id: identifier.bytes,
      caveats,
      signature: signature.bytes,
    };
  }

  /** Reads fields up to the end-of-section marker. Their types must be ascending. */
  private readSection(): Field[] {
    const fields: Field[] = [];
    for (;;) {
      if (this.offset >= this.bytes.length) throw unmarshalError(macaroonReasons.sectionTooLong);
      const next = this.readField();
      if (next.kind === field.end) return fields;
      if (next.kind <= (fields.at(-1)?.kind ?? -1))
        throw unmarshalError(macaroonReasons.fieldsOutOfOrder);
      fields.push(next);
    }
  }

  private readField(): Field {
    const kind = this.readVarint();
    if (kind === field.end) return { kind, bytes: Buffer.alloc(0) };
    const length = this.readVarint();
    if (length > this.bytes.length - this.offset)
      throw unmarshalError(macaroonReasons.fieldTooLong);
    const bytes = this.bytes.subarray(this.offset, this.offset + length);
    this.offset += length;
    return { kind, bytes };
  }

  private readVarint(): number {
    const read = readVarint(this.bytes, this.offset);
    if (read === undefined) throw unmarshalError(macaroonReasons.varintTooLong);
    if (read.value > 0x7fffffffn) throw unmarshalError(macaroonReasons.varintTooLarge);
    this.offset = read.end;
    return Number(read.value);
  }
}

function toCaveat(section: readonly Field[]): Caveat {
  const hasLocation = section[0]?.kind === field.location;
  const location = hasLocation ? (section[0]?.bytes.toString() ?? "") : "";
  const [identifier, verification, ...extra] = hasLocation ? section.slice(1) : section;
  if (identifier?.kind !== field.identifier) throw unmarshalError(macaroonReasons.noCaveatId);
  if (verification === undefined) {
    if (location !== "") throw unmarshalError(macaroonReasons.caveatLocation);
    return { id: identifier.bytes, verificationId: Buffer.alloc(0), location };
  }
  if (extra.length > 0) throw unmarshalError(macaroonReasons.caveatExtraFields);
  if (verification.kind !== field.verificationId)
    throw unmarshalError(macaroonReasons.caveatInvalidField);
  return { id: identifier.bytes, verificationId: verification.bytes, location };
}

function unmarshalError(reason: string): LndError {
  return new LndError("unmarshalV2", reason);
}

const maxVarintBytes = 10;

/**
 * Decodes a varint and returns where it ends, or undefined if it is truncated. A varint longer than
 * ten bytes decodes as 2^64. Mirrors: Go binary.Uvarint.
 */
export function readVarint(
  bytes: Buffer,
  offset: number,
): { readonly value: bigint; readonly end: number } | undefined {
  let value = 0n;
  for (let index = 0; index < maxVarintBytes; index++) {
    const byte = bytes[offset + index];
    if (byte === undefined) return undefined;
    value |= BigInt(byte & 0x7f) << BigInt(7 * index);
    if (byte < 0x80) return { value, end: offset + index + 1 };
  }
  return { value: 2n ** 64n, end: offset + maxVarintBytes };
}
