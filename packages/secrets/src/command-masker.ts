import { findSecrets } from "./find-secrets.ts";
import { type Range, replaceRanges } from "./ranges.ts";
import { secretPlaceholder } from "./secret-masker.ts";

/** A path, which names a secret's file and is needed to understand an error. */
const pathPattern = /^[/.~]|\.macaroon$/;

/**
 * Returns a function that masks the secrets of a command line in that command's output. It masks a
 * value only if the user passed it, and only where it reads as a secret, such as in a URL or after
 * `password=`. So a generated macaroon stays, and the password `postgres` garbles no sentence.
 */
export function createCommandMasker(argv: readonly string[]): (text: string) => string {
  const given = argv.flatMap((word) => {
    const find = (mode: "careful" | "greedy") =>
      findSecrets(word, mode).map((range) => word.slice(...range));
    return [...find("careful"), ...find("greedy").filter((value) => !pathPattern.test(value))];
  });
  const secrets = [...new Set(given.flatMap((secret) => [secret, escapeForJson(secret)]))];
  if (secrets.length === 0) return (text) => text;
  return (text) => {
    const ranges = findSecrets(text, "greedy").flatMap(([start]) =>
      secrets
        .filter((secret) => text.startsWith(secret, start))
        .map((secret): Range => [start, start + secret.length])
        .filter(([, end]) => !/[a-z0-9]/i.test(text.charAt(end))),
    );
    return replaceRanges(text, ranges, () => secretPlaceholder);
  };
}

const escapeForJson = (text: string) => JSON.stringify(text).slice(1, -1);
