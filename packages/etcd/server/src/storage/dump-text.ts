import type { EtcdState } from "@leaderlab/etcd-core";

const format = "leaderlab etcd dump";
/** Must be increased when older dumps can no longer be read. */
const version = 1;

/** The unbounded lists, which are written with one line per element. */
const lists = ["records", "leases"] as const;

/** Names of fields that contain bytes. */
const byteFields: ReadonlySet<string> = new Set(["key", "value", "rangeEnd"]);

/**
 * Serializes a state as deterministic JSON lines: a header, one line per key revision, one line per
 * lease, and a trailer with the counts. Valid UTF-8 is written as text, other bytes as
 * `{"base64":…}`, and 64-bit integers as `{"int64":"…"}`.
 *
 *     {"format":"leaderlab etcd dump","version":1,"revision":2,"compactRevision":-1,…}
 *     {"record":{"key":"a","value":"1","createRevision":2,"modRevision":2,"version":1,"lease":{"int64":"0"}},…}
 *     {"end":{"records":1,"leases":0}}
 *
 * It contains everything in the store, including the hashes of passwords.
 */
export function formatDump(state: EtcdState): string {
  const { records, leases, ...header } = state;
  const lines = [
    { format, version, ...header },
    ...records.map(({ record, ...rest }) => ({ record, ...rest })),
    ...leases.map((lease) => ({ lease })),
    { end: { records: records.length, leases: leases.length } },
  ];
  return lines.map((line) => `${JSON.stringify(encodeValue(line))}\n`).join("");
}

/** Parses the output of `formatDump`. Throws an Error that says which line is invalid. */
export function parseDump(text: string): EtcdState {
  const [first, ...lines] = text
    .trimEnd()
    .split("\n")
    .map((line, index) => parseLine(line, index + 1));
  if (first?.["format"] !== format) throw new Error(`load: line 1 is not the head of a ${format}`);
  if (first["version"] !== version) {
    throw new Error(`load: version ${String(first["version"])} is not known here, only ${version}`);
  }
  const end = lines.pop()?.["end"] as Readonly<Record<string, unknown>> | undefined;
  if (end === undefined) throw new Error("load: the end is missing");
  const records = lines.filter((line) => "record" in line);
  const leases = lines.filter((line) => "lease" in line).map(({ lease }) => lease);
  const counts = { records: records.length, leases: leases.length };
  for (const list of lists) {
    if (counts[list] === end[list]) continue;
    throw new Error(`load: ${String(end[list])} ${list} were written, ${counts[list]} are there`);
  }
  const { format: _, version: __, ...header } = first;
  return { ...header, records, leases } as unknown as EtcdState;
}

type Line = Readonly<Record<string, unknown>>;

function parseLine(line: string, number: number): Line {
  let value: unknown;
  try {
    value = decodeValue(JSON.parse(line));
  } catch {
    throw new Error(`load: line ${number} is not JSON`);
  }
  if (typeof value === "object" && value !== null) return value as Line;
  throw new Error(`load: line ${number} is not a JSON object`);
}

function encodeValue(value: unknown, name = ""): unknown {
  if (typeof value === "bigint") return { int64: value.toString() };
  if (typeof value === "string" && byteFields.has(name)) return textOrBase64(value);
  if (Array.isArray(value)) return value.map((item) => encodeValue(item, name));
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([field, part]) => [field, encodeValue(part, field)]),
  );
}

function decodeValue(value: unknown, name = ""): unknown {
  if (typeof value === "string" && byteFields.has(name))
    return Buffer.from(value).toString("latin1");
  if (Array.isArray(value)) return value.map((item) => decodeValue(item, name));
  if (typeof value !== "object" || value === null) return value;
  if ("int64" in value) return BigInt(value.int64 as string);
  if ("base64" in value) return Buffer.from(value.base64 as string, "base64").toString("latin1");
  return Object.fromEntries(
    Object.entries(value).map(([field, part]) => [field, decodeValue(part, field)]),
  );
}

/** Keeps valid UTF-8 readable, and encodes anything else as base64. */
function textOrBase64(bytes: string): unknown {
  const buffer = Buffer.from(bytes, "latin1");
  const text = buffer.toString();
  return Buffer.from(text).equals(buffer) ? text : { base64: buffer.toString("base64") };
}
