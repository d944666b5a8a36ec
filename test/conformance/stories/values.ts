import { createHash } from "node:crypto";

export const [alice, bob, carol] = ["alice", "bob", "carol"] as const;
export const nodeNames = [alice, bob, carol] as const;
export type NodeName = (typeof nodeNames)[number];

/** A JSON object. Fields that are undefined are not sent. */
export type Fields = Readonly<Record<string, unknown>>;

/** A valid public key that belongs to no node. */
export const stranger = "0279be667ef9dcbbac55a06295ce870b07029bfcdb2dce28d959f2815b16f81798";
export const offCurve = `02${"00".repeat(32)}`;
export const unknownHash = "ab".repeat(32);
/** A regtest address that belongs to no wallet. */
export const foreignAddress = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";
export const mainnetAddress = "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4";
export const keysendRecord = "5482373484";

/** Converts hex to base64. */
export const b64 = (hex: string) => Buffer.from(hex, "hex").toString("base64");
/** Converts hex to padded, URL-safe base64. */
export const url64 = (hex: string) => b64(hex).replaceAll("+", "-").replaceAll("/", "_");
export const text64 = (value: string) => Buffer.from(value).toString("base64");
/** Converts base64 to hex. */
export const unb64 = (base64: string) => Buffer.from(base64, "base64").toString("hex");
export const reverseHex = (hex: string) => Buffer.from(hex, "hex").reverse().toString("hex");
export const sha256 = (hex: string) => createHash("sha256").update(hex, "hex").digest("hex");

/** Reads a dotted path such as `htlcs.0.status`. Index -1 is the last item of a list. */
export function at(value: unknown, path: string, fallback: unknown = ""): unknown {
  let current = value;
  for (const key of path.split(".")) {
    if (typeof current !== "object" || current === null) return fallback;
    current =
      Array.isArray(current) && /^-?\d+$/.test(key)
        ? current.at(Number(key))
        : (current as Fields)[key];
  }
  return current ?? fallback;
}

/** Like `at`, for a string. */
export const text = (value: unknown, path: string) => String(at(value, path));

/** Like `at`, for a list. */
export const list = (value: unknown, path: string) => at(value, path, []) as readonly unknown[];

/** Returns a predicate that is true once an invoice stream has reported `state`. */
export const hasState = (state: string) => (lines: readonly unknown[]) =>
  lines.some((line) => at(line, "result.state") === state);
