// The bundle binds these names, so that it works when a test runner has a realm of its own.
import { Buffer } from "node:buffer";
import { types } from "node:util";

// Vitest's jsdom environment installs the window's classes, which Node's own functions reject.
const NodeUint8Array = Object.getPrototypeOf(Buffer);
const NodeArrayBuffer = Buffer.alloc(0).buffer.constructor;

export { NodeArrayBuffer as ArrayBuffer, NodeUint8Array as Uint8Array };

/**
 * @param {Function} own
 * @param {(value: unknown) => boolean} isForeign
 */
const matchAnyRealm = (own, isForeign) => ({
  [Symbol.hasInstance]: (/** @type {unknown} */ value) => value instanceof own || isForeign(value),
});

/** The right-hand sides of `instanceof`, which also match values from Jest's sandbox. */
export const anyRealm = {
  Error: matchAnyRealm(Error, types.isNativeError),
  Promise: matchAnyRealm(Promise, types.isPromise),
  Uint8Array: matchAnyRealm(NodeUint8Array, types.isUint8Array),
};

/** Jest gives each test file a copy of `process.env`, which the CommonJS entry points pass on. */
export const callerProcess = {
  get env() {
    return (
      Reflect.get(process, Symbol.for("leaderlab.process"))?.env ?? Reflect.get(process, "env")
    );
  },
};
