import { bytesToHex, hexToBytes } from "@noble/hashes/utils.js";

/**
 * Serializes plain data as JSON. A value that JSON lacks becomes an object with a single tag:
 *
 *     1n → {"$bigint":"1"}      Uint8Array → {"$bytes":"00ff"}     Infinity → {"$number":"Infinity"}
 *     Set → {"$set":[…]}        Map → {"$map":[[key,value],…]}     undefined → {"$undefined":0}
 *
 * Properties that are undefined are left out. Throws a TypeError for a function or a class instance.
 */
export function encodeData(value: unknown): string {
  return JSON.stringify(toJson(value));
}

/** The inverse of `encodeData`. */
export function decodeData(text: string): unknown {
  return fromJson(JSON.parse(text));
}

function toJson(value: unknown): unknown {
  if (value === null || typeof value === "string" || typeof value === "boolean") return value;
  if (value === undefined) return { $undefined: 0 };
  if (typeof value === "bigint") return { $bigint: String(value) };
  if (typeof value === "number") return Number.isFinite(value) ? value : { $number: String(value) };
  if (Array.isArray(value)) return value.map(toJson);
  if (value instanceof Uint8Array) return { $bytes: bytesToHex(value) };
  if (value instanceof Set) return { $set: [...value].map(toJson) };
  if (value instanceof Map) return { $map: [...value].map(toJson) };
  if (Object.getPrototypeOf(value) !== Object.prototype) {
    throw new TypeError(`only plain data can be saved, not a ${value.constructor?.name}`);
  }
  const json: Record<string, unknown> = { ...value };
  let looksTagged = false;
  for (const key in json) {
    if (json[key] === undefined) continue;
    json[key] = toJson(json[key]);
    looksTagged ||= key.startsWith("$");
  }
  if (!looksTagged) return json;
  return { $object: Object.entries(json).filter(([, field]) => field !== undefined) };
}

interface Tagged {
  readonly $undefined?: 0;
  readonly $bigint?: string;
  readonly $number?: string;
  readonly $bytes?: string;
  readonly $set?: unknown[];
  readonly $map?: unknown[];
  readonly $object?: [string, unknown][];
}

function fromJson(json: unknown): unknown {
  if (json === null || typeof json !== "object") return json;
  if (Array.isArray(json)) return json.map(fromJson);
  const { $undefined, $bigint, $number, $bytes, $set, $map, $object } = json as Tagged;
  if ($undefined !== undefined) return undefined;
  if ($bigint !== undefined) return BigInt($bigint);
  if ($number !== undefined) return Number($number);
  if ($bytes !== undefined) return hexToBytes($bytes);
  if ($set !== undefined) return new Set($set.map(fromJson));
  if ($map !== undefined) return new Map($map.map(fromJson) as [unknown, unknown][]);
  const entries = $object ?? Object.entries(json);
  return Object.fromEntries(entries.map(([key, field]) => [key, fromJson(field)]));
}

/** Returns a deep copy of plain data. It is several times faster than `structuredClone`. */
export function copyData(value: unknown): unknown {
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map(copyData);
  if (value instanceof Uint8Array) return Uint8Array.from(value);
  if (value instanceof Set) return new Set(Array.from(value, copyData));
  if (value instanceof Map) return new Map(Array.from(value, copyData) as [unknown, unknown][]);
  const copy: Record<string, unknown> = { ...value };
  for (const key in copy) if (typeof copy[key] === "object") copy[key] = copyData(copy[key]);
  return copy;
}

/** Compares plain data by value. An undefined property equals a missing one. */
export function isSameData(a: unknown, b: unknown): boolean {
  if (Object.is(a, b)) return true;
  if (typeof a !== "object" || typeof b !== "object" || a === null || b === null) return false;
  if (Symbol.iterator in a || Symbol.iterator in b) return isSameCollection(a, b);
  const [left, right] = [a as Record<string, unknown>, b as Record<string, unknown>];
  for (const key in left) if (!isSameData(left[key], right[key])) return false;
  for (const key in right) if (left[key] === undefined && right[key] !== undefined) return false;
  return true;
}

function isSameCollection(a: object, b: object): boolean {
  if (a instanceof Map && b instanceof Map) {
    if (a.size !== b.size) return false;
    for (const [key, value] of a) if (!b.has(key) || !isSameData(value, b.get(key))) return false;
    return true;
  }
  if (a instanceof Set && b instanceof Set) return isSameCollection([...a], [...b]);
  if (!isList(a) || !isList(b) || a.length !== b.length) return false;
  for (let index = 0; index < a.length; index++) if (!isSameData(a[index], b[index])) return false;
  return true;
}

function isList(value: object): value is ArrayLike<unknown> {
  return Array.isArray(value) || value instanceof Uint8Array;
}
