import { ByteReader } from "../encoding/byte-reader.ts";
import { parsePublicKey } from "../encoding/parse-public-key.ts";

/** A blinded path over which an offer's node receives invoice requests (BOLT 4). */
export interface MessagePath {
  /** A public key, or a direction and a short channel ID. */
  readonly introduction: Buffer;
  readonly blindingPoint: Buffer;
  readonly hops: readonly { readonly node: Buffer; readonly data: Buffer }[];
}

const keyBytes = 33;
/** A key, and the length of the data. */
const minHopBytes = keyBytes + 2;

export function encodeMessagePath({ introduction, blindingPoint, hops }: MessagePath): Buffer {
  const encoded = hops.flatMap(({ node, data }) => [
    node,
    Buffer.of(data.length >> 8, data.length),
    data,
  ]);
  return Buffer.concat([introduction, blindingPoint, Buffer.of(hops.length), ...encoded]);
}

/** Decodes a list of paths, or throws lnd's error. Mirrors: lnd lnwire.BlindedPaths. */
export function decodeMessagePaths(bytes: Buffer): MessagePath[] {
  const reader = new ByteReader(bytes);
  const paths: MessagePath[] = [];
  while (reader.remaining > 0) {
    const introduction = readIntroduction(reader);
    const blindingPoint = checkKey(reader.read(keyBytes, "blinding point"), "blinding point");
    const length = reader.read(1, "num_hops").readUInt8();
    if (length === 0) throw new Error("blinded path with zero hops");
    if (length * minHopBytes > reader.remaining)
      throw new Error(`num_hops ${length} exceeds remaining ${reader.remaining} bytes`);
    paths.push({
      introduction,
      blindingPoint,
      hops: Array.from({ length }, () => readHop(reader)),
    });
  }
  return paths;
}

function readIntroduction(reader: ByteReader): Buffer {
  const invalid = "invalid blinded-path introduction node discriminator";
  const first = reader.read(1);
  const kind = first.readUInt8();
  if (kind > 3) throw new Error(`${invalid}: 0x${first.toString("hex")}`);
  if (kind < 2) return Buffer.concat([first, reader.read(8, "sciddir")]);
  return checkKey(Buffer.concat([first, reader.read(keyBytes - 1, "intro pubkey")]), invalid);
}

function readHop(reader: ByteReader): MessagePath["hops"][number] {
  const node = checkKey(reader.read(keyBytes, "blinded node"), "blinded node id");
  const length = reader.read(2, "enclen").readUInt16BE();
  if (length > reader.remaining)
    throw new Error(`enclen ${length} exceeds remaining ${reader.remaining}`);
  return { node, data: reader.read(length) };
}

function checkKey(key: Buffer, what: string): Buffer {
  try {
    return parsePublicKey(key);
  } catch (error) {
    throw new Error(`${what}: ${(error as Error).message}`);
  }
}
