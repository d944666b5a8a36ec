/** Characters that end an unquoted word. */
const delimiter = /[\s;&|<>()`]/;
const blanks = /(?:[ \t]|\\\n)*/y;

/** Finds the parts of a script in its text, in the order in which they are written. */
export class ScriptScanner {
  readonly text: string;
  at: number;

  constructor(text: string, at = 0) {
    this.text = text;
    this.at = at;
  }

  sees(text: string): boolean {
    return this.text.startsWith(text, this.at);
  }

  /** Moves behind a text that is next; false when another one is. */
  take(text: string): boolean {
    if (!this.sees(text)) return false;
    this.at += text.length;
    return true;
  }

  /** Moves behind what a sticky expression matches here, and returns it. */
  match(expression: RegExp): string | undefined {
    expression.lastIndex = this.at;
    const found = expression.exec(this.text)?.[0];
    this.at += found?.length ?? 0;
    return found;
  }

  skipBlanks(): void {
    this.match(blanks);
  }

  /** Whether a word may end here. */
  get isAtEnd(): boolean {
    return this.at >= this.text.length || delimiter.test(this.text.charAt(this.at));
  }

  /**
   * Moves behind a text as a shell reads it: a backslash may be before a character, or continue the line. False, and
   * nowhere, when another text is here.
   */
  takeRead(text: string): boolean {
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

  /**
   * Skips separators, comments and words until `read` finds what it looks for, which it does by returning something.
   * Stays where it is when that is nowhere.
   */
  seek<T>(read: () => T | undefined): T | undefined {
    const start = this.at;
    while (this.at < this.text.length) {
      const place = this.at;
      const found = read();
      if (found !== undefined) return found;
      this.at = place;
      if (this.match(/#[^\n]*/y) !== undefined || this.take("\\\n")) continue;
      if (this.match(/[^\s;&|<>()`{}!]+/y) === undefined) this.at++;
    }
    this.at = start;
    return undefined;
  }

  /** Moves behind the next one of these words. Returns its place. */
  seekWord(...words: readonly string[]): number | undefined {
    return this.seek(() => {
      const start = this.at;
      return words.some((word) => this.#takesWord(word)) ? start : undefined;
    });
  }

  #takesWord(word: string): boolean {
    const start = this.at;
    if (this.take(word) && (this.isAtEnd || !/\w$/.test(word))) return true;
    this.at = start;
    return false;
  }

  /** Moves to a line, which counts from 1 at the given place, unless that is behind. */
  toLine(line: number, from: number): void {
    let at = from;
    for (let count = 1; count < line; count++) {
      const end = this.text.indexOf("\n", at);
      if (end < 0) return;
      at = end + 1;
    }
    this.at = Math.max(this.at, at);
  }

  /** Moves behind the bracket that closes the one before this place. */
  skipToClosing(open: string, close: string): void {
    for (let depth = 1; depth > 0 && this.at < this.text.length; this.at++) {
      if (this.sees("\\")) this.at++;
      else if (this.sees(open)) depth++;
      else if (this.sees(close)) depth--;
    }
  }
}
