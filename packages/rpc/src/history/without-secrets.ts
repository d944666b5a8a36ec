const notKept = "(not kept)";

/** A message without its secrets: the fields with these names. */
export function withoutSecrets(message: object, secrets: ReadonlySet<string>): object {
  if (!Object.keys(message).some((name) => secrets.has(name))) return message;
  return Object.fromEntries(
    Object.entries(message).map(([name, value]) => [
      name,
      secrets.has(name) ? replacementOf(value) : value,
    ]),
  );
}

/** Of the same type, so that the message can still be encoded. Empty values stay. */
function replacementOf(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(replacementOf);
  if (value instanceof Uint8Array) return Buffer.from(value.length === 0 ? "" : notKept);
  if (typeof value === "object" && value !== null) return {};
  return typeof value === "string" && value !== "" ? notKept : value;
}
