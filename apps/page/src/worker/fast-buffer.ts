/** A method of Buffer, whatever its overloads. */
type Method = (this: unknown, ...args: unknown[]) => unknown;

/** Small buffers are views of a shared block of this size, as in Node. */
const poolBytes = 8192;

/**
 * Adds fast paths to the `buffer` package's class, for the calls that a simulation makes most. The
 * package allocates memory and changes a prototype for every buffer, which would take a quarter of
 * a run's time. All other arguments still go to the package.
 */
export function addFastPaths(polyfill: BufferConstructor): void {
  const { FastBuffer, allocate } = createAllocator(polyfill);
  const { from, concat, allocUnsafe, compare } = polyfill as unknown as Record<string, Method>;
  const toText = polyfill.prototype.toString as Method;
  Object.assign(polyfill, {
    allocUnsafe: (size: number) =>
      Number.isInteger(size) && size >= 0 ? allocate(size) : allocUnsafe?.(size),
    from(value: unknown, encoding?: unknown, length?: unknown) {
      if (value instanceof Uint8Array) {
        const copy = allocate(value.length);
        copy.set(value);
        return copy;
      }
      if (typeof value !== "string" || !hasOneBytePerCharacter(value, encoding))
        return from?.(value, encoding, length);
      const bytes = allocate(value.length);
      for (let index = 0; index < value.length; index++) bytes[index] = value.charCodeAt(index);
      return bytes;
    },
    concat(list: readonly Uint8Array[], length?: number) {
      if (length !== undefined || !Array.isArray(list) || !list.every(isBytes))
        return concat?.(list, length);
      const joined = allocate(list.reduce((sum, part) => sum + part.length, 0));
      let offset = 0;
      for (const part of list) {
        joined.set(part, offset);
        offset += part.length;
      }
      return joined;
    },
    compare: (a: unknown, b: unknown) =>
      isBytes(a) && isBytes(b) ? compareBytes(a, b) : compare?.(a, b),
  });
  Object.assign(polyfill.prototype, {
    toString(this: Uint8Array, encoding?: string, start?: number, end?: number) {
      const isWhole = start === undefined && end === undefined;
      // The bytes become arguments, whose number is limited.
      return encoding === "latin1" && isWhole && this.length <= poolBytes
        ? toLatin1(this)
        : toText.call(this, encoding, start, end);
    },
  });
  // `subarray` creates its result with this class.
  Object.defineProperty(polyfill, Symbol.species, { value: FastBuffer });
}

function createAllocator(polyfill: BufferConstructor) {
  class FastBuffer extends Uint8Array {}
  Object.setPrototypeOf(FastBuffer.prototype, polyfill.prototype);
  FastBuffer.prototype.constructor = polyfill;
  let pool = new ArrayBuffer(poolBytes);
  let usedBytes = 0;
  const allocate = (size: number): Uint8Array => {
    if (size >= poolBytes / 2) return new FastBuffer(size);
    if (usedBytes + size > poolBytes) {
      pool = new ArrayBuffer(poolBytes);
      usedBytes = 0;
    }
    const bytes = new FastBuffer(pool, usedBytes, size);
    // Keep each buffer aligned, so that wider typed arrays can view it.
    usedBytes += (size + 7) & ~7;
    return bytes;
  };
  return { FastBuffer, allocate };
}

const isBytes = (value: unknown): value is Uint8Array => value instanceof Uint8Array;

function hasOneBytePerCharacter(text: string, encoding: unknown): boolean {
  return encoding === "latin1" || (encoding === undefined && !/[\u0080-\uffff]/.test(text));
}

function toLatin1(bytes: Uint8Array): string {
  // A plain array is much faster to pass as arguments than a typed one.
  const codes: number[] = new Array(bytes.length);
  for (let index = 0; index < codes.length; index++) codes[index] = bytes[index] ?? 0;
  return String.fromCharCode.apply(undefined, codes);
}

function compareBytes(a: Uint8Array, b: Uint8Array): number {
  const length = Math.min(a.length, b.length);
  for (let index = 0; index < length; index++) {
    if (a[index] !== b[index]) return (a[index] ?? 0) < (b[index] ?? 0) ? -1 : 1;
  }
  return Math.sign(a.length - b.length);
}
