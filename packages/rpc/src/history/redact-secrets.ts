const placeholder = "(not kept)";

/** Returns the message with the fields named in `secrets` redacted. */
export function redactSecrets(message: object, secrets: ReadonlySet<string>): object {
  if (!Object.keys(message).some((name) => secrets.has(name))) return message;
  return Object.fromEntries(
    Object.entries(message).map(([name, value]) => [
      name,
      secrets.has(name) ? redact(value) : value,
    ]),
  );
}

/**
 * Returns a placeholder of the same type, so that the message can still be encoded. Empty values
 * are kept.
 */
function redact(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(redact);
  if (value instanceof Uint8Array) return Buffer.from(value.length === 0 ? "" : placeholder);
  if (typeof value === "object" && value !== null) return {};
  return typeof value === "string" && value !== "" ? placeholder : value;
}
