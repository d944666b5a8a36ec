import { OP } from "@scure/btc-signer";
import { ensure } from "./script-error.ts";

/** An operation of a script. */
export interface Instruction {
  readonly opcode: number;
  /** What it pushes, or undefined if it is not a push. */
  readonly data: Uint8Array | undefined;
}

const names = new Map<number, string>(
  Object.entries(OP).flatMap(([name, code]) => (typeof code === "number" ? [[code, name]] : [])),
);

/** Returns an opcode's name, such as `OP_DUP`. */
export function nameOpcode(opcode: number): string {
  return `OP_${(names.get(opcode) ?? "UNKNOWN").replace(/^OP_/, "")}`;
}

/** Yields a script's instructions. Throws a ScriptError when it reaches a truncated push. */
export function* parseScript(script: Uint8Array): Generator<Instruction> {
  let offset = 0;
  const read = (length: number) => {
    ensure(offset + length <= script.length, "badOpcode");
    offset += length;
    return script.subarray(offset - length, offset);
  };
  while (offset < script.length) {
    const [opcode = 0] = read(1);
    if (opcode < OP.PUSHDATA1) yield { opcode, data: read(opcode) };
    else if (opcode <= OP.PUSHDATA4) {
      const lengthBytes = read(2 ** (opcode - OP.PUSHDATA1));
      yield { opcode, data: read(lengthBytes.reduceRight((sum, byte) => sum * 256 + byte, 0)) };
    } else {
      const isNumber = opcode <= OP.OP_16 && opcode !== OP.RESERVED;
      yield { opcode, data: isNumber ? encodeNumber(opcode - OP.RESERVED) : undefined };
    }
  }
}

/** Whether a script consists of complete pushes. */
export function isPushOnly(script: Uint8Array): boolean {
  try {
    return [...parseScript(script)].every(({ data }) => data !== undefined);
  } catch {
    return false;
  }
}

/** Whether a push uses the shortest opcode for its data. */
export function isMinimalPush(opcode: number, data: Uint8Array): boolean {
  const [first = 0] = data;
  // The numbers 1 to 16 and -1, which is encoded as 0x81, have opcodes of their own.
  const isSmallNumber = (first >= 1 && first <= 16) || first === 0x81;
  if (data.length === 1 && isSmallNumber) return opcode > OP.PUSHDATA4;
  if (data.length < OP.PUSHDATA1) return opcode === data.length;
  return opcode === (data.length < 256 ? OP.PUSHDATA1 : OP.PUSHDATA2);
}

/** Encodes an integer in little-endian order, with the sign in the highest bit. */
export function encodeNumber(value: number): Uint8Array {
  const bytes: number[] = [];
  for (let rest = Math.abs(value); rest > 0; rest = Math.floor(rest / 256)) bytes.push(rest % 256);
  if ((bytes.at(-1) ?? 0) >= 0x80) bytes.push(0);
  if (value < 0) bytes.push((bytes.pop() ?? 0) | 0x80);
  return Uint8Array.from(bytes);
}

/** The inverse of `encodeNumber`, for up to six bytes. */
export function decodeNumber(bytes: Uint8Array): number {
  const unsigned = bytes.reduceRight((sum, byte) => sum * 256 + byte, 0);
  const signBit = 2 ** (8 * bytes.length - 1);
  return unsigned >= signBit ? signBit - unsigned : unsigned;
}
