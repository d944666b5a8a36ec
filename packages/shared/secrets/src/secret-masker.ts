import { findSecretArgument, findSecrets } from "./find-secrets.ts";
import { type Range, replaceRanges } from "./ranges.ts";

/** What stands in place of a secret by default. */
export const secretPlaceholder = "***";

/** How to mask. */
export interface MaskOptions {
  /**
   * Whether to mask every value after a secret's name, even one that looks like a variable, a path
   * or prose. It suits a program's arguments and output, where `$x` is literal. Default: false.
   */
  readonly isGreedy?: boolean;
  /**
   * Whether the text is a sentence, such as a memo or an error, in which a word and a colon do not
   * introduce a secret. `isGreedy` overrides it. Default: false.
   */
  readonly isProse?: boolean;
  /** Default: `***`. */
  readonly placeholder?: string;
}

/**
 * The lengths from which a known secret is searched for as a whole word, and inside other words. A
 * shorter match is probably a coincidence: the password `test` must not garble `latest`.
 */
const minLengths = {
  careful: { word: 4, substring: 12 },
  greedy: { word: 6, substring: 6 },
} as const;

/**
 * The maximum number of secrets to search for, which bounds the work for a dump of a whole cluster.
 * Further secrets are still masked where they are defined.
 */
const maxKnownSecrets = 1000;

function getMode({ isGreedy, isProse }: MaskOptions) {
  if (isGreedy) return "greedy";
  return isProse ? "prose" : "careful";
}

/** Returns whether an ordinary word is part of a name, a path, an address or a setting in `ordinaryWords`. */
function isInOrdinaryName(text: string, [start, end]: Range, ordinaryWords: ReadonlySet<string>) {
  const word = text.slice(start, end).toLowerCase();
  if (!ordinaryWords.has(word)) return false;
  const before = text.slice(Math.max(0, start - 60), start);
  const setting = /[a-z][\w.-]*=$/i.exec(before)?.[0].toLowerCase();
  return (
    /\w[./_-]$|[@[]$|--$/.test(before) ||
    /^(?:[./_-]\w|:[\w/])/.test(text.slice(end, end + 2)) ||
    (setting !== undefined && ordinaryWords.has(setting + word))
  );
}

/** Masks secrets where they are defined, and those that it has learned wherever they appear. */
export class SecretMasker {
  readonly #mode: ReturnType<typeof getMode>;
  readonly #placeholder: string;
  readonly #minLength: { readonly word: number; readonly substring: number };
  readonly #known = new Set<string>();

  constructor(options: MaskOptions = {}) {
    this.#mode = getMode(options);
    this.#placeholder = options.placeholder ?? secretPlaceholder;
    this.#minLength = options.isGreedy ? minLengths.greedy : minLengths.careful;
  }

  /** Remembers a secret, unless it is too short to search for. */
  add(secret: string): void {
    const isSearchable = secret.length >= this.#minLength.word && !/^(true|false)$/i.test(secret);
    if (isSearchable && this.#known.size < maxKnownSecrets) this.#known.add(secret);
  }

  /** Remembers the secrets that a text defines, and returns their ranges. */
  learn(text: string): readonly Range[] {
    const ranges = findSecrets(text, this.#mode);
    for (const range of ranges) {
      const secret = text.slice(...range);
      this.add(secret);
      // A greedy match includes the punctuation that closes a list or an object.
      if (this.#mode === "greedy") this.add(secret.replace(/["']?[,}\]]{0,8}$/, ""));
    }
    return ranges;
  }

  /** Remembers the secrets in a command line, or in a list of `NAME=value`. */
  learnCommand(words: readonly string[]): void {
    words.forEach((word, index) => {
      for (const range of findSecretArgument(word, words[index - 1]))
        this.add(word.slice(...range));
      this.learn(word);
    });
  }

  /**
   * Finds the remembered secrets in a text. One of `ordinaryWords` does not count as part of a name:
   * masking "bitcoin" in "bitcoin.node" would give the password away.
   */
  findKnown(text: string, ordinaryWords?: ReadonlySet<string>): readonly Range[] {
    const ranges: Range[] = [];
    for (const secret of this.#known) {
      let start = text.indexOf(secret);
      while (start >= 0) {
        const end = start + secret.length;
        const isInsideWord = /[a-z0-9]/i.test(text.charAt(start - 1) + text.charAt(end));
        const isName = ordinaryWords && isInOrdinaryName(text, [start, end], ordinaryWords);
        if (!isName && (secret.length >= this.#minLength.substring || !isInsideWord))
          ranges.push([start, end]);
        start = text.indexOf(secret, end);
      }
    }
    return ranges;
  }

  /** Replaces each secret in a text. */
  mask(text: string, ordinaryWords?: ReadonlySet<string>): string {
    return this.#replace(text, this.findKnown(text, ordinaryWords));
  }

  /**
   * Replaces each secret in a sentence that is mostly fixed text. A remembered secret that is also
   * one of `ordinaryWords` stays, unless it is quoted or assigned: masking "pass" in "pass --force"
   * would garble the sentence and give the password away.
   */
  maskProse(text: string, ordinaryWords: ReadonlySet<string>): string {
    const ranges = this.findKnown(text, ordinaryWords).filter(
      ([start, end]) =>
        !ordinaryWords.has(text.slice(start, end).toLowerCase()) ||
        /["'=:]/.test(text.charAt(start - 1)) ||
        /["@]/.test(text.charAt(end)),
    );
    return this.#replace(text, ranges);
  }

  /** Replaces each secret in a command line, including the argument after a flag like `--password`. */
  maskCommand(words: readonly string[]): readonly string[] {
    return words.map((word, index) =>
      this.#replace(word, [...findSecretArgument(word, words[index - 1]), ...this.findKnown(word)]),
    );
  }

  #replace(text: string, moreRanges: readonly Range[]): string {
    const ranges = [...findSecrets(text, this.#mode), ...moreRanges];
    return replaceRanges(text, ranges, () => this.#placeholder);
  }
}

/** Replaces the secrets that a text defines, without searching for repetitions of them. */
export function maskSecrets(text: string, options: MaskOptions = {}): string {
  const ranges = findSecrets(text, getMode(options));
  if (ranges.length === 0) return text;
  return replaceRanges(text, ranges, () => options.placeholder ?? secretPlaceholder);
}
