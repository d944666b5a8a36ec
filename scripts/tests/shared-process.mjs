// Runs the compiled test files on the command line one after the other, each as a suite.
import { after, describe } from "node:test";
import { setTimeout } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import "./announce-tests.mjs";

for (const path of process.argv.slice(2)) {
  await new Promise((resolve) => {
    describe(path, async () => {
      await import(pathToFileURL(path).href);
      // Added last, so that it runs after the file's own hooks.
      after(resolve);
    });
  });
  // Lets the reporter record this file's CPU time before the next file begins.
  await setTimeout(5);
}
