// The names that mark a value as a secret. Each is a pattern for the end of a name, so `password`
// also covers `POSTGRES_PASSWORD` and `--db.password`. Letter case is ignored.

/** Names whose value is a secret wherever they appear. */
export const plainName = anyOf([
  "pass?wo?r?d(?:_?[0-9])?",
  "passphrase",
  "(?<!(?<![a-z])(?:by|com))pass",
  // `PWD` on its own is the working directory.
  "[_;]pwd?",
  "secret",
  "token",
  "bearer",
  "mnemonic",
  "seed[-_]?(?:entropy|phrase|words)",
  "(?:api|access|secret|private|root|master)[-_]?key(?:-data)?",
  "client[-_]?key-data",
  "rpcauth",
]);

/** Names that are also ordinary words, or that often stand before a file's path or a number. */
export const ambiguousName = anyOf([
  "macaroon",
  "seed",
  "auth",
  "authorization",
  "cookie",
  "credentials?",
  "client[-_]?key",
]);

/** The whole names of leaderlab's flags whose value is a login, `NAME:PASSWORD`. */
export const loginName = anyOf(["etcd[-_]?user", "bitcoind[-_]?auth"]);

/** Matches the end of any name of a secret. */
export const anyName = anyOf([plainName, ambiguousName]);

function anyOf(patterns: readonly string[]): string {
  return `(?:${patterns.join("|")})`;
}

const endsWithName = new RegExp(`${anyName}$`, "i");
const containsName = new RegExp(anyName, "i");

/** Returns whether the value of a variable, flag, header or field with this name is a secret. */
export function isSecretName(name: string): boolean {
  return endsWithName.test(name);
}

/** A cheap test of whether a text mentions the name of a secret at all. */
export function mayHoldSecret(text: string): boolean {
  return containsName.test(text);
}
