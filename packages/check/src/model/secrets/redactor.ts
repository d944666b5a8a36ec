import { SourcePositions } from "../files/source-positions.ts";
import type { SourceText } from "../files/source-text.ts";
import type { Finding } from "../finding.ts";
import type { Range } from "../scripts/syntax.ts";
import { decodeBase64Text } from "./base64.ts";
import { findPasswords } from "./find-passwords.ts";
import { findSecretValues } from "./secret-values.ts";

/** What a report shows in place of a secret. */
export const redacted = "***";

/**
 * Secrets shorter than this are hidden only where they are defined, because a match elsewhere is
 * probably a coincidence.
 */
const minSearchLength = 4;
/**
 * The maximum number of secrets to search for, which bounds the work for a dump of a whole cluster.
 * Further secrets are still hidden where they are defined.
 */
const maxSearchedSecrets = 1000;

/** Hides the secrets of the checked files in all output. */
export class Redactor {
  /** The known secrets, which are hidden wherever they appear. */
  readonly #secrets = new Set<string>();

  /** Collects the secrets of a file, and returns the ranges in which it defines them. */
  learn(source: SourceText): readonly Range[] {
    const ranges = [...this.#learnPasswords(source.text)];
    for (const { text, range } of findSecretValues(source)) {
      ranges.push(range);
      for (const value of [text, decodeBase64Text(text) ?? ""]) {
        this.#add(value.trim());
        this.#learnPasswords(value);
      }
      // A probe that prints the variable `NAME=value` prints only the value.
      this.#add(/^\w+=(.+)$/.exec(text)?.[1] ?? "");
    }
    return ranges;
  }

  /** Replaces each secret in a message or a program's output with `***`. */
  redact(text: string): string {
    return replace(text, [...findPasswords(text), ...this.#findKnownSecrets(text)], () => redacted);
  }

  /** Overwrites a file's secrets with asterisks, keeping lines and columns. `findings` are those of that file. */
  mask(source: SourceText, findings: readonly Finding[] = []): string {
    const ranges = [
      ...this.learn(source),
      ...this.#findKnownSecrets(source.text),
      ...findUnknownOptionValues(source, findings),
    ];
    return replace(source.text, ranges, (secret) => secret.replace(/\S/g, "*"));
  }

  #learnPasswords(text: string): readonly Range[] {
    const ranges = findPasswords(text);
    for (const range of ranges) this.#add(text.slice(...range));
    return ranges;
  }

  #add(secret: string): void {
    const isSearchable = secret.length >= minSearchLength && !/^(true|false)$/i.test(secret);
    if (isSearchable && this.#secrets.size < maxSearchedSecrets) this.#secrets.add(secret);
  }

  /**
   * Finds known secrets in a text. A short secret only matches as a whole word, so that the
   * password `test` does not garble `latest`.
   */
  #findKnownSecrets(text: string): readonly Range[] {
    const ranges: Range[] = [];
    for (const secret of this.#secrets) {
      for (
        let offset = text.indexOf(secret);
        offset >= 0;
        offset = text.indexOf(secret, offset + secret.length)
      ) {
        const end = offset + secret.length;
        const isInsideWord = /[a-z0-9]/i.test(text.charAt(offset - 1) + text.charAt(end));
        if (secret.length >= 12 || !isInsideWord) ranges.push([offset, end]);
      }
    }
    return ranges;
  }
}

/** Hides the secrets in a text that stands alone, such as a command or a URL. */
export function redactText(text: string): string {
  const redactor = new Redactor();
  redactor.learn({ file: "", text });
  return redactor.redact(text);
}

/**
 * Finds the values of unknown lnd options. They are hidden too, because the option may be a
 * misspelled password option.
 */
function findUnknownOptionValues(source: SourceText, findings: readonly Finding[]) {
  const positions = new SourcePositions(source);
  return findings.flatMap(({ rule, position }): readonly Range[] => {
    if (rule !== "START006" || position?.file !== source.file) return [];
    const [, nameEnd] = positions.offsetsOf(position);
    const lineEnd = positions.offsetOf(position.endLine + 1, 1);
    const rest = source.text.slice(nameEnd, lineEnd);
    const isHarmless = /^\s*=\s*(true|false|\d{1,3}[a-z]{0,2})\s*$/.test(rest);
    return isHarmless || !rest.includes("=") ? [] : [[nameEnd + rest.indexOf("=") + 1, lineEnd]];
  });
}

/** Replaces ranges of a text. Overlapping ranges are merged first. */
function replace(text: string, ranges: readonly Range[], hide: (secret: string) => string): string {
  const merged: [number, number][] = [];
  for (const [start, end] of ranges.toSorted(([a], [b]) => a - b)) {
    const last = merged.at(-1);
    if (last !== undefined && start <= last[1]) last[1] = Math.max(last[1], end);
    else merged.push([start, end]);
  }
  let result = "";
  let offset = 0;
  for (const [start, end] of merged) {
    result += text.slice(offset, start) + hide(text.slice(start, end));
    offset = end;
  }
  return result + text.slice(offset);
}
