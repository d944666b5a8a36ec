// Runs the compiled test file on the command line.
import { pathToFileURL } from "node:url";
import "./announce-tests.mjs";

await import(pathToFileURL(process.argv[2] ?? "").href);
