// Runs the compiled test file on the command line.
import { pathToFileURL } from "node:url";
import "./announce-tests.mjs";

try {
  await import(pathToFileURL(process.argv[2] ?? "").href);
} catch (error) {
  // node:test would swallow the error, if the file has already declared a test.
  console.error(error);
  process.exit(1);
}
