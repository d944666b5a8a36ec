// Runs the compiled test files that the command line names, one after the other, each as a suite.
import { after, describe } from "node:test";
import { setTimeout } from "node:timers/promises";
import { pathToFileURL } from "node:url";

for (const path of process.argv.slice(2)) {
  await new Promise((resolve) => {
    describe(path, async () => {
      await import(pathToFileURL(path).href);
      // Added last, so that it runs after the file's own hooks.
      after(resolve);
    });
  });
  // Lets the reporter note this file's processor time before the next file begins.
  await setTimeout(5);
}
