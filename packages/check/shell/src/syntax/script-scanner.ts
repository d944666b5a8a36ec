const delimiter = /[\s;&|<>()`]/;
const closingBrackets: { readonly [opener: string]: string } = { "(": ")", "{": "}", "[": "]" };
const blanks = /(?:[ \t]|\\\n)*/y;

/** A cursor that finds the parts of a script in its text, from left to right. */
export class ScriptScanner {
  readonly text: string;
  at: number;

  constructor(text: string, at = 0) {
    this.text = text;
    this.at = at;
  }

  isAt(text: string): boolean {
    return this.text.startsWith(text, this.at);
  }

  take(text: string): boolean {
    if (!this.isAt(text)) return false;
    this.at += text.length;
    return true;
  }

  match(expression: RegExp): string | undefined {
    expression.lastIndex = this.at;
    const found = expression.exec(this.text)?.[0];
    this.at += found?.length ?? 0;
    return found;
  }

  skipBlanks(): void {
    this.match(blanks);
  }

  get isAtEnd(): boolean {
    return this.at >= this.text.length || delimiter.test(this.text.charAt(this.at));
  }

  /** Like `take`, but allows the backslash escapes and line continuations that a shell would remove. */
  takeEscaped(text: string): boolean {
    const start = this.at;
    for (const char of text) {
      while (this.take("\\\n"));
      if (this.take(char)) continue;
      if (this.take(`\\${char}`)) continue;
      this.at = start;
      return false;
    }
    return true;
  }

  /** Advances until `read` returns a value, skipping comments. If it never does, the cursor is reset. */
  seek<T>(read: () => T | undefined): T | undefined {
    const start = this.at;
    while (this.at < this.text.length) {
      const position = this.at;
      const found = read();
      if (found !== undefined) return found;
      this.at = position;
      if (this.match(/#[^\n]*/y) !== undefined || this.take("\\\n")) continue;
      if (this.match(/[^\s;&|<>()`{}!]+/y) === undefined) this.at++;
    }
    this.at = start;
    return undefined;
  }

  seekWord(...words: readonly string[]): number | undefined {
    return this.seek(() => {
      const start = this.at;
      return words.some((word) => this.#takeWord(word)) ? start : undefined;
    });
  }

  #takeWord(word: string): boolean {
    const start = this.at;
    if (this.take(word)) {
      // A keyword must not match the start of a longer word, as `do` would in `done`.
      const endsMidWord = !this.isAtEnd && /\w$/.test(word);
      if (!endsMidWord) return true;
    }
    this.at = start;
    return false;
  }

  /** Advances to a line, counted from 1 at the offset `from`. Never moves backwards. */
  toLine(line: number, from: number): void {
    let at = from;
    for (let count = 1; count < line; count++) {
      const end = this.text.indexOf("\n", at);
      if (end < 0) return;
      at = end + 1;
    }
    this.at = Math.max(this.at, at);
  }

  skipWord(): void {
    const closers: string[] = [];
    while (this.at < this.text.length) {
      const closer = closers.at(-1);
      if (closer !== undefined && this.take(closer)) closers.pop();
      // Skip an escaped character, or a single-quoted string unless it is inside double quotes.
      else if (this.match(closer === '"' ? /\\./sy : /\\.|'[^']*'/sy) !== undefined) continue;
      else {
        const opener = this.match(closer === '"' ? /\$[({[]|`/y : /\$[{[]|[$<>]?\(|["`]/y)?.at(-1);
        if (opener !== undefined) closers.push(closingBrackets[opener] ?? opener);
        else if (closer === undefined && this.isAtEnd) return;
        else this.at++;
      }
    }
  }

  skipToClosing(open: string, close: string): void {
    for (let depth = 1; depth > 0 && this.at < this.text.length; this.at++) {
      if (this.isAt("\\")) this.at++;
      else if (this.isAt(open)) depth++;
      else if (this.isAt(close)) depth--;
    }
  }
}
