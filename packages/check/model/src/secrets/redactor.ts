import { replaceRanges, SecretMasker } from "@leaderlab/secrets";
import type { Range } from "../files/shell-syntax.ts";
import { SourcePositions } from "../files/source-positions.ts";
import type { SourceText } from "../files/source-text.ts";
import type { Finding } from "../findings/finding.ts";
import { decodeBase64Text } from "./base64.ts";
import { findSecretValues } from "./secret-values.ts";

/** Hides the secrets of the checked files in all output. */
export class Redactor {
  readonly #masker = new SecretMasker();

  /** Collects the secrets of a file, and returns the ranges in which it defines them. */
  learn(source: SourceText): readonly Range[] {
    const ranges = [...this.#masker.learn(source.text)];
    for (const { text, range } of findSecretValues(source)) {
      ranges.push(range);
      for (const value of [text, decodeBase64Text(text) ?? ""]) {
        this.#masker.add(value.trim());
        this.#masker.learn(value);
      }
      // A probe that prints the variable `NAME=value` prints only the value.
      this.#masker.add(/^\w+=(.+)$/.exec(text)?.[1] ?? "");
    }
    return ranges;
  }

  /**
   * Replaces each secret in a message or a program's output with `***`. One of `ordinaryWords` stays
   * where it is part of a name.
   */
  redact(text: string, ordinaryWords?: ReadonlySet<string>): string {
    return this.#masker.mask(text, ordinaryWords);
  }

  /** Like `redact`, but keeps a secret that is also one of `ordinaryWords`, such as "pass". */
  redactProse(text: string, ordinaryWords: ReadonlySet<string>): string {
    return this.#masker.maskProse(text, ordinaryWords);
  }

  /** Overwrites a file's secrets with asterisks, so that lines and columns stay the same. */
  mask(
    source: SourceText,
    findings: readonly Finding[] = [],
    ordinaryWords?: ReadonlySet<string>,
  ): string {
    const ranges = [
      ...this.learn(source),
      ...this.#masker.findKnown(source.text, ordinaryWords),
      ...findUnknownOptionValues(source, findings),
    ];
    return replaceRanges(source.text, ranges, (secret) => secret.replace(/\S/g, "*"));
  }
}

/** Hides the secrets in a text that stands alone, such as a command or a URL. */
export function redactText(text: string): string {
  const redactor = new Redactor();
  redactor.learn({ file: "", text });
  return redactor.redact(text);
}

function findUnknownOptionValues(source: SourceText, findings: readonly Finding[]) {
  const positions = new SourcePositions(source);
  return findings.flatMap(({ rule, position }): readonly Range[] => {
    if (rule !== "START006" || position?.file !== source.file) return [];
    const [, nameEnd] = positions.offsetsOf(position);
    const lineEnd = positions.offsetOf(position.endLine + 1, 1);
    const rest = source.text.slice(nameEnd, lineEnd);
    const isBooleanOrNumber = /^\s*=\s*(true|false|\d{1,3}[a-z]{0,2})\s*$/.test(rest);
    return isBooleanOrNumber || !rest.includes("=")
      ? []
      : [[nameEnd + rest.indexOf("=") + 1, lineEnd]];
  });
}
