import type { Model } from "./checker.ts";

/**
 * An operation on one key. A swap writes only if the key has the expected value, where null means
 * absent.
 */
export type SwapOp =
  | { readonly kind: "read" | "delete"; readonly key: string }
  | { readonly kind: "write"; readonly key: string; readonly value: string }
  | {
      readonly kind: "swap";
      readonly key: string;
      readonly expected: string | null;
      readonly value: string;
    };

/** A compare-and-swap register. Each operation returns the resulting value. */
export const swapModel: Model<string | null, SwapOp, string | null> = {
  initial: null,
  step(state, op) {
    const after = valueAfter(state, op);
    return { state: after, output: after };
  },
  agrees: (expected, seen) => expected === seen,
  fingerprint: (state) => JSON.stringify(state),
};

function valueAfter(state: string | null, op: SwapOp): string | null {
  switch (op.kind) {
    case "read":
      return state;
    case "delete":
      return null;
    case "write":
      return op.value;
    case "swap":
      return state === op.expected ? op.value : state;
  }
}
