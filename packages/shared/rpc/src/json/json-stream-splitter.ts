const whitespace = " \t\r\n";

/** Splits a byte stream into JSON values. For example, `{"a":1}{"b":2} 3` contains three. */
export class JsonStreamSplitter {
  /** The chunks of the incomplete value. Every byte in them has been scanned. */
  #chunks: Buffer[] = [];
  #bufferedBytes = 0;
  /** Whether the incomplete value has anything other than whitespace so far. */
  #hasContent = false;
  #depth = 0;
  #isInString = false;
  #isEscaped = false;

  /** The size of the incomplete value. */
  get bufferedBytes(): number {
    return this.#bufferedBytes;
  }

  /** Returns the values that this chunk completes. They are not validated. */
  push(chunk: Buffer): Buffer[] {
    const values: Buffer[] = [];
    let start = 0;
    const endValue = (end: number) => {
      values.push(Buffer.concat([...this.#chunks.splice(0), chunk.subarray(start, end)]));
      this.#bufferedBytes = 0;
      this.#hasContent = false;
      start = end;
    };
    for (let at = 0; at < chunk.length; at++) {
      const character = String.fromCharCode(chunk[at] as number);
      if (this.#endsScalarBefore(character)) endValue(at);
      if (this.#scan(character)) endValue(at + 1);
    }
    if (start < chunk.length) this.#chunks.push(chunk.subarray(start));
    this.#bufferedBytes += chunk.length - start;
    return values;
  }

  /** Returns the last value, which may be truncated, or undefined if only whitespace remains. */
  finish(): Buffer | undefined {
    return this.#hasContent ? Buffer.concat(this.#chunks) : undefined;
  }

  /** Whether a top-level number or literal ends just before this character. */
  #endsScalarBefore(character: string): boolean {
    if (!this.#hasContent || this.#depth > 0 || this.#isInString) return false;
    return whitespace.includes(character) || '{["'.includes(character);
  }

  /** Consumes a character, and returns whether it closes a top-level string, object or array. */
  #scan(character: string): boolean {
    this.#hasContent ||= !whitespace.includes(character);
    if (this.#isEscaped) this.#isEscaped = false;
    else if (character === '"') {
      this.#isInString = !this.#isInString;
      return !this.#isInString && this.#depth === 0;
    } else if (this.#isInString) this.#isEscaped = character === "\\";
    else if (character === "{" || character === "[") this.#depth += 1;
    else if (character === "}" || character === "]") {
      this.#depth = Math.max(0, this.#depth - 1);
      return this.#depth === 0;
    }
    return false;
  }
}
