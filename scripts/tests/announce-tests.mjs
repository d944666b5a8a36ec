// Tells run-file.mjs which tests are running. The reporter can't, because it gets results in the
// order of the file, and never gets a turn in a test that blocks the event loop.
import { writeSync } from "node:fs";
import { afterEach, beforeEach } from "node:test";

/** @param {object} message */
const send = (message) => void writeSync(3, `${JSON.stringify(message)}\n`);

beforeEach(({ name }) => send({ type: "start", name }));
afterEach(({ name }) => send({ type: "finish", name }));
