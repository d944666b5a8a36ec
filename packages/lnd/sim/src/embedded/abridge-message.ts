import { copyBytes } from "@leaderlab/rpc";
import { maskSecrets, maskValue } from "@leaderlab/secrets";
import { secretFields } from "./secret-fields.ts";

/** The signer's private keys and secret nonces are hidden too. */
const signerFields = new Set(["double_tweak", "pregenerated_local_nonce", "shared_key"]);
const hiddenFields = { has: (name: string) => secretFields.has(name) || signerFields.has(name) };
/** GetDebugInfo returns the node's flags, among them database passwords, and its log. */
const hiddenDebugFields = new Set(["config", "log"]);
const hidden = "(hidden)";

const maxListLength = 10;
const maxStringLength = 2000;
/** The approximate size limit of a copy, in bytes. */
const maxBytes = 8000;
/** The estimated size of a field, in addition to its content. */
const fieldBytes = 8;

/** A copy of a message that has no secrets and a bounded size. */
export interface AbridgedMessage {
  readonly message: object;
  /** Whether a list or a long value was cut short. */
  readonly isTruncated: boolean;
}

/** Hides the secrets in an error, a path or a string field. */
export function hideSecrets(text: string): string {
  return maskSecrets(text, { isProse: true, placeholder: hidden });
}

/** Copies a decoded message of a method for the call log. The copy can still be encoded. */
export function abridgeMessage(message: object, methodPath: string): AbridgedMessage {
  const fields = methodPath.endsWith("/GetDebugInfo") ? hiddenDebugFields : hiddenFields;
  let remaining = maxBytes;
  let isTruncated = false;
  /** Returns whether another item fits, and records a truncation if not. */
  const fits = (isWithinCount = true): boolean => {
    const hasRoom = isWithinCount && remaining > 0;
    isTruncated ||= !hasRoom;
    return hasRoom;
  };
  // This runs for every message of every call, so it uses plain loops.
  const copy = (value: unknown): unknown => {
    remaining -= fieldBytes;
    if (typeof value === "string" || value instanceof Uint8Array) {
      isTruncated ||= value.length > maxStringLength;
      remaining -= Math.min(value.length, maxStringLength);
      // Copy the bytes, because a slice would keep the whole value in memory.
      if (typeof value !== "string") return copyBytes(value.subarray(0, maxStringLength));
      if (value.length <= maxStringLength) return hideSecrets(value);
      return `${hideSecrets(Buffer.from(value.slice(0, maxStringLength)).toString())}…`;
    }
    if (typeof value !== "object" || value === null) return value;
    if (Array.isArray(value)) {
      const items: unknown[] = [];
      while (items.length < value.length && fits(items.length < maxListLength))
        items.push(copy(value[items.length]));
      return items;
    }
    const result: Record<string, unknown> = {};
    for (const name of Object.keys(value)) {
      if (!fits()) break;
      const field = (value as Record<string, unknown>)[name];
      result[name] = fields.has(name) ? hide(field) : copy(field);
    }
    return result;
  };
  return { message: copy(message) as object, isTruncated };
}

/** Returns a placeholder of the same type. A list shrinks to one item. */
function hide(value: unknown): unknown {
  return maskValue(Array.isArray(value) ? value.slice(0, 1) : value, hidden);
}

/** Replaces the hex form of the placeholder for bytes in a message's JSON. */
export function labelHiddenBytes(json: string): string {
  return json.replaceAll(`"${Buffer.from(hidden).toString("hex")}"`, `"${hidden}"`);
}
