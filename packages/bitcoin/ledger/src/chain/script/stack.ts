import { decodeNumber, encodeNumber } from "./parse-script.ts";
import { ensure } from "./script-error.ts";

/** The stack of a running script. Its methods throw a ScriptError if an operand is missing. */
export class Stack {
  readonly items: Uint8Array[];

  constructor(items: readonly Uint8Array[]) {
    this.items = [...items];
  }

  push(value: Uint8Array | number | boolean): void {
    this.items.push(typeof value === "object" ? value : encodeNumber(Number(value)));
  }

  /** Removes the top `count` items, and returns them with the topmost last. */
  take(count: number): Uint8Array[] {
    ensure(count <= this.items.length, "stack");
    return this.items.splice(this.items.length - count);
  }

  /** Returns the item that is `depth` below the top. */
  peek(depth = 0): Uint8Array {
    const item = depth < 0 ? undefined : this.items.at(-1 - depth);
    ensure(item, "stack");
    return item;
  }

  pop(): Uint8Array {
    return this.take(1)[0] as Uint8Array;
  }

  popNumber(): number {
    return readNumber(this.pop());
  }
}

/** Reads an operand, which must be minimally encoded. */
export function readNumber(bytes: Uint8Array, maxLength = 4): number {
  ensure(bytes.length <= maxLength, "number");
  const value = decodeNumber(bytes);
  ensure(encodeNumber(value).length === bytes.length, "number");
  return value;
}

/** Whether an item is neither zero nor negative zero. */
export function isTrue(item: Uint8Array): boolean {
  return item.some((byte, index) => {
    const isOnlySignBit = byte === 0x80 && index === item.length - 1;
    return byte !== 0 && !isOnlySignBit;
  });
}
