import { LndError } from "../errors/index.ts";
import { canonical, type Permission } from "../permissions/permission.ts";
import { readVarint, varint } from "./macaroon.ts";

/** The content of a macaroon's identifier. */
export interface MacaroonId {
  /** 16 bytes that make every macaroon unique. */
  readonly nonce: Buffer;
  /** The id of its root key: `0` for lnd's own macaroons. */
  readonly rootKeyId: Buffer;
  readonly permissions: readonly Permission[];
}

/** The version of the identifier's format. */
const idVersion = 3;

/**
 * Encodes an identifier as a version byte followed by this protobuf message:
 *
 *     message MacaroonId { bytes nonce = 1; bytes storageId = 2; repeated Op ops = 3; }
 *     message Op { string entity = 1; repeated string actions = 2; }
 *
 * Permissions are sorted, and grouped into one Op per entity. Mirrors: macaroon-bakery.v2
 * bakery/oven.go.
 */
export function encodeMacaroonId(id: MacaroonId): Buffer {
  return Buffer.concat([
    Buffer.from([idVersion]),
    field(1, id.nonce),
    field(2, id.rootKeyId),
    encodeOps(id.permissions),
  ]);
}

/** Caches encoded permission lists, because every node start bakes the same default macaroons. */
const encodedOpsCache = new WeakMap<readonly Permission[], Buffer>();

function encodeOps(permissions: readonly Permission[]): Buffer {
  const cached = encodedOpsCache.get(permissions);
  if (cached !== undefined) return cached;
  const actions = new Map<string, string[]>();
  for (const { entity, action } of canonical(permissions)) {
    const entityActions = actions.get(entity);
    if (entityActions === undefined) actions.set(entity, [action]);
    else entityActions.push(action);
  }
  const ops = [...actions].map(([entity, entityActions]) =>
    field(
      3,
      Buffer.concat([entity, ...entityActions].map((text, i) => field(i === 0 ? 1 : 2, text))),
    ),
  );
  const bytes = Buffer.concat(ops);
  encodedOpsCache.set(permissions, bytes);
  return bytes;
}

/** Encodes a length-delimited protobuf field. */
function field(number: number, value: Buffer | string): Buffer {
  const bytes = Buffer.from(value);
  return Buffer.concat([varint(number * 8 + 2), varint(bytes.length), bytes]);
}

/** Decodes an identifier. Throws the `LndError` that lnd returns if it is invalid. */
export function decodeMacaroonId(bytes: Buffer): MacaroonId {
  if (bytes[0] !== idVersion) throw new LndError("invalidMacaroonId");
  let nonce: Buffer = Buffer.alloc(0);
  let rootKeyId: Buffer = Buffer.alloc(0);
  const ops: { entity: string; actions: string[] }[] = [];
  for (const entry of readMessage(bytes.subarray(1))) {
    if (entry.number === 1) nonce = entry.bytes;
    else if (entry.number === 2) rootKeyId = entry.bytes;
    else if (entry.number === 3) ops.push(decodeOp(entry.bytes));
  }
  if ((ops[0]?.actions.length ?? 0) === 0) throw new LndError("noOperations");
  const permissions = ops.flatMap(({ entity, actions }) =>
    actions.map((action) => ({ entity, action })),
  );
  return { nonce, rootKeyId, permissions };
}

function decodeOp(bytes: Buffer): { entity: string; actions: string[] } {
  let entity = "";
  const actions: string[] = [];
  for (const entry of readMessage(bytes)) {
    if (entry.number === 1) entity = toText(entry.bytes);
    else if (entry.number === 2) actions.push(toText(entry.bytes));
  }
  return { entity, actions };
}

const decoder = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

function toText(bytes: Buffer): string {
  try {
    return decoder.decode(bytes);
  } catch {
    throw new LndError("invalidMacaroonIdText");
  }
}

interface MessageField {
  readonly number: number;
  readonly bytes: Buffer;
}

/** Returns the length-delimited fields of a protobuf message, and skips all others. */
function readMessage(bytes: Buffer): readonly MessageField[] {
  const fields: MessageField[] = [];
  let offset = 0;
  const readNumber = () => {
    const decoded = readVarint(bytes, offset);
    if (decoded === undefined || decoded.value >= 2n ** 64n)
      throw new LndError("invalidMacaroonIdBytes");
    offset = decoded.end;
    return decoded.value;
  };
  const take = (length: bigint) => {
    if (length > BigInt(bytes.length - offset)) throw new LndError("invalidMacaroonIdBytes");
    const start = offset;
    offset += Number(length);
    return bytes.subarray(start, offset);
  };
  while (offset < bytes.length) {
    const tag = readNumber();
    const number = Number(tag >> 3n);
    if (number === 0) throw new LndError("invalidMacaroonIdBytes");
    switch (tag & 7n) {
      case 0n:
        readNumber();
        break;
      case 1n:
        take(8n);
        break;
      case 2n:
        fields.push({ number, bytes: take(readNumber()) });
        break;
      case 5n:
        take(4n);
        break;
      default:
        throw new LndError("invalidMacaroonIdBytes");
    }
  }
  return fields;
}
