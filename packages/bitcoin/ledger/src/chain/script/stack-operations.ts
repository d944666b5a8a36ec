import { equalBytes } from "@noble/curves/utils.js";
import { ripemd160, sha1 } from "@noble/hashes/legacy.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { doubleSha256, hash160 } from "../bytes.ts";
import { isTrue, readNumber, type Stack } from "./stack.ts";

type Operation = (stack: Stack) => void;

/** Takes `count` items and pushes those at `positions`, where 0 is the deepest. */
function rearrange(count: number, ...positions: readonly number[]): Operation {
  return (stack) => {
    const items = stack.take(count);
    for (const position of positions) stack.push(items[position] as Uint8Array);
  };
}

/** Replaces as many numbers as `calculate` has parameters with its result. */
function arithmetic(calculate: (...operands: [number, number, number]) => number | boolean) {
  return (stack: Stack) => {
    const operands = stack.take(calculate.length).map((item) => readNumber(item));
    stack.push(calculate(...(operands as [number, number, number])));
  };
}

function hash(digest: (bytes: Uint8Array) => Uint8Array): Operation {
  return (stack) => stack.push(digest(stack.pop()));
}

/** The opcodes that use nothing but the stack. */
export const stackOperations: Readonly<Record<string, Operation>> = {
  OP_NOP: () => {},
  OP_DROP: rearrange(1),
  OP_2DROP: rearrange(2),
  OP_DUP: rearrange(1, 0, 0),
  OP_2DUP: rearrange(2, 0, 1, 0, 1),
  OP_3DUP: rearrange(3, 0, 1, 2, 0, 1, 2),
  OP_NIP: rearrange(2, 1),
  OP_OVER: rearrange(2, 0, 1, 0),
  OP_2OVER: rearrange(4, 0, 1, 2, 3, 0, 1),
  OP_ROT: rearrange(3, 1, 2, 0),
  OP_2ROT: rearrange(6, 2, 3, 4, 5, 0, 1),
  OP_SWAP: rearrange(2, 1, 0),
  OP_2SWAP: rearrange(4, 2, 3, 0, 1),
  OP_TUCK: rearrange(2, 1, 0, 1),
  OP_IFDUP: (stack) => isTrue(stack.peek()) && stack.push(stack.peek()),
  OP_DEPTH: (stack) => stack.push(stack.items.length),
  OP_SIZE: (stack) => stack.push(stack.peek().length),
  OP_PICK: (stack) => stack.push(stack.peek(stack.popNumber())),
  OP_ROLL(stack) {
    const depth = stack.popNumber();
    stack.push(stack.peek(depth));
    stack.items.splice(-2 - depth, 1);
  },
  OP_EQUAL: (stack) => stack.push(equalBytes(stack.pop(), stack.pop())),
  OP_1ADD: arithmetic((a) => a + 1),
  OP_1SUB: arithmetic((a) => a - 1),
  OP_NEGATE: arithmetic((a) => -a),
  OP_ABS: arithmetic((a) => Math.abs(a)),
  OP_NOT: arithmetic((a) => a === 0),
  OP_0NOTEQUAL: arithmetic((a) => a !== 0),
  OP_ADD: arithmetic((a, b) => a + b),
  OP_SUB: arithmetic((a, b) => a - b),
  OP_BOOLAND: arithmetic((a, b) => a !== 0 && b !== 0),
  OP_BOOLOR: arithmetic((a, b) => a !== 0 || b !== 0),
  OP_NUMEQUAL: arithmetic((a, b) => a === b),
  OP_NUMNOTEQUAL: arithmetic((a, b) => a !== b),
  OP_LESSTHAN: arithmetic((a, b) => a < b),
  OP_GREATERTHAN: arithmetic((a, b) => a > b),
  OP_LESSTHANOREQUAL: arithmetic((a, b) => a <= b),
  OP_GREATERTHANOREQUAL: arithmetic((a, b) => a >= b),
  OP_MIN: arithmetic((a, b) => Math.min(a, b)),
  OP_MAX: arithmetic((a, b) => Math.max(a, b)),
  OP_WITHIN: arithmetic((value, min, max) => min <= value && value < max),
  OP_RIPEMD160: hash(ripemd160),
  OP_SHA1: hash(sha1),
  OP_SHA256: hash(sha256),
  OP_HASH160: hash(hash160),
  OP_HASH256: hash(doubleSha256),
};
