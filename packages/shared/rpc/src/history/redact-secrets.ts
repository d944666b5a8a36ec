import { maskValue } from "@leaderlab/secrets";

const placeholder = "(not kept)";

/** Tells which fields of a message hold secrets. A set of names will do. */
export type SecretFields = Pick<ReadonlySet<string>, "has">;

/** Returns the message with the fields named in `secrets` redacted. */
export function redactSecrets(message: object, secrets: SecretFields): object {
  if (!Object.keys(message).some((name) => secrets.has(name))) return message;
  return Object.fromEntries(
    Object.entries(message).map(([name, value]) => [
      name,
      secrets.has(name) ? maskValue(value, placeholder) : value,
    ]),
  );
}
