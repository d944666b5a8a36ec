/**
 * Returns a placeholder of the same type as a field of a decoded message, so that the message can
 * still be encoded. Empty values, numbers and booleans are kept.
 */
export function maskValue(value: unknown, placeholder: string): unknown {
  if (Array.isArray(value)) return value.map((item) => maskValue(item, placeholder));
  if (value instanceof Uint8Array) return Buffer.from(value.length === 0 ? "" : placeholder);
  if (typeof value === "object" && value !== null) return {};
  return typeof value === "string" && value !== "" ? placeholder : value;
}
