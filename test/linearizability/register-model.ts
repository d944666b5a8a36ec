import type { Model } from "./checker.ts";

/** An operation on one register: the value of one key, for a client that ignores revisions. */
export type RegisterOp =
  | { readonly kind: "read"; readonly key: string }
  | { readonly kind: "write"; readonly key: string; readonly value: string };

/** A register. A read returns the value, or null if there is none. A write returns null. */
export const registerModel: Model<string | null, RegisterOp, string | null> = {
  initial: null,
  step: (state, op) =>
    op.kind === "read" ? { state, output: state } : { state: op.value, output: null },
  agrees: (expected, seen) => expected === seen,
  fingerprint: (state) => JSON.stringify(state),
};
