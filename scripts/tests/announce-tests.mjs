// Tells run-file.mjs which tests are running. The reporter can't, because it gets results in the
// order of the file, and never gets a turn in a test that blocks the event loop.
import { writeSync } from "node:fs";
import { afterEach, beforeEach } from "node:test";

/** @param {object} message */
const send = (message) => void writeSync(3, `${JSON.stringify(message)}\n`);

beforeEach(({ name }) => send({ type: "start", name }));
// A test's own `after` hooks run later than this one, and may hang too.
afterEach((context) => {
  const t = /** @type {import("node:test").TestContext} */ (context);
  t.after(() => send({ type: "finish", name: t.name }));
});
