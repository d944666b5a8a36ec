// Tells run-file.mjs the name of each test as it starts. The reporter can't, because it never gets a
// turn in a test that blocks the event loop.
import { writeSync } from "node:fs";
import { beforeEach } from "node:test";

beforeEach(({ name }) => void writeSync(3, `${JSON.stringify({ type: "start", name })}\n`));
