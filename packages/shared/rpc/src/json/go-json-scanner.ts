/** A JSON syntax error, with the message that Go would report. */
export class GoJsonError extends Error {
  override readonly name = "GoJsonError";
}

/** A scalar in its source form, with the offset of its first byte. */
export type GoJsonScalar =
  | { readonly kind: "string"; readonly at: number; readonly raw: string }
  | { readonly kind: "number"; readonly at: number; readonly raw: string }
  | { readonly kind: "literal"; readonly at: number; readonly raw: "true" | "false" | "null" };

/** Tokenizes JSON held in a latin1 string, so that offsets count bytes. */
export class GoJsonScanner {
  readonly #text: string;
  #offset = 0;

  constructor(text: string) {
    this.#text = text;
  }

  /** The current offset. */
  get at(): number {
    return this.#offset;
  }

  get isAtEnd(): boolean {
    return this.#offset >= this.#text.length;
  }

  skipSpace(): void {
    while (" \t\r\n".includes(this.#text[this.#offset] ?? "x")) this.#offset += 1;
  }

  skip(): void {
    this.#offset += 1;
  }

  /** Consumes the next character if it equals `character`, and returns whether it did. */
  accept(character: string): boolean {
    if (this.peek() !== character) return false;
    this.#offset += 1;
    return true;
  }

  /** Returns the next character without consuming it. Throws at the end of the input. */
  peek(): string {
    const character = this.#text[this.#offset];
    if (character === undefined) throw new GoJsonError("unexpected EOF");
    return character;
  }

  unexpected(context: string): GoJsonError {
    return new GoJsonError(`invalid character ${quoteCharacter(this.peek())} ${context}`);
  }

  /** Reads a string, a number, true, false or null. */
  scalar(): GoJsonScalar {
    const at = this.#offset;
    const first = this.peek();
    if (first === '"') return { kind: "string", at, raw: this.string() };
    if (first === "t") return { kind: "literal", at, raw: this.#literal("true") };
    if (first === "f") return { kind: "literal", at, raw: this.#literal("false") };
    if (first === "n") return { kind: "literal", at, raw: this.#literal("null") };
    if (first === "-" || isDigit(first)) return { kind: "number", at, raw: this.#number() };
    throw this.unexpected("looking for beginning of value");
  }

  /** Reads a string, including its quotes. */
  string(): string {
    const start = this.#offset;
    this.#offset += 1;
    for (;;) {
      const character = this.peek();
      if (character < " ") throw this.unexpected("in string literal");
      this.#offset += 1;
      if (character === '"') return this.#text.slice(start, this.#offset);
      if (character === "\\") this.#escape();
    }
  }

  #escape(): void {
    const letter = this.peek();
    if (!'"\\/bfnrtu'.includes(letter)) throw this.unexpected("in string escape code");
    this.#offset += 1;
    if (letter !== "u") return;
    for (let digit = 0; digit < 4; digit++) {
      if (!/[0-9a-fA-F]/.test(this.peek())) {
        throw this.unexpected("in \\u hexadecimal character escape");
      }
      this.#offset += 1;
    }
  }

  #literal<T extends "true" | "false" | "null">(word: T): T {
    this.#offset += 1;
    for (const expected of word.slice(1)) {
      if (!this.accept(expected)) {
        throw this.unexpected(`in literal ${word} (expecting '${expected}')`);
      }
    }
    return word;
  }

  #number(): string {
    const start = this.#offset;
    if (this.peek() === "-") this.#offset += 1;
    if (this.#text[this.#offset] === "0") this.#offset += 1;
    else this.#digits("in numeric literal");
    if (this.#text[this.#offset] === ".") {
      this.#offset += 1;
      this.#digits("after decimal point in numeric literal");
    }
    if (/[eE]/.test(this.#text[this.#offset] ?? "")) {
      this.#offset += 1;
      if (/[+-]/.test(this.#text[this.#offset] ?? "")) this.#offset += 1;
      this.#digits("in exponent of numeric literal");
    }
    return this.#text.slice(start, this.#offset);
  }

  #digits(context: string): void {
    if (!isDigit(this.peek())) throw this.unexpected(context);
    while (isDigit(this.#text[this.#offset] ?? "")) this.#offset += 1;
  }
}

function isDigit(character: string): boolean {
  return character >= "0" && character <= "9" && character.length === 1;
}

/** Characters that Go escapes differently from JSON. */
const goEscapes: Readonly<Record<string, string>> = {
  "'": "\\'",
  '"': '"',
  "\u0007": "\\a",
  "\u000b": "\\v",
  "\u007f": "\\x7f",
};

/** Mirrors: encoding/json quoteChar. */
function quoteCharacter(character: string): string {
  const escaped = goEscapes[character];
  if (escaped !== undefined) return `'${escaped}'`;
  // Go escapes what it considers unprintable: control characters, the no-break space and the soft
  // hyphen.
  if (/[\u0080-\u00a0\u00ad]/.test(character)) {
    return `'\\u00${character.charCodeAt(0).toString(16)}'`;
  }
  const quoted = JSON.stringify(character).slice(1, -1);
  return `'${quoted.replace(/^\\u00(..)$/, "\\x$1")}'`;
}
