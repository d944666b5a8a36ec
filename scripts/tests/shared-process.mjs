// Runs the compiled test files that the command line names, one after the other, each as a suite.
import { after, describe } from "node:test";
import { pathToFileURL } from "node:url";

for (const path of process.argv.slice(2)) {
  await new Promise((resolve) => {
    describe(path, async () => {
      await import(pathToFileURL(path).href);
      // Added last, so that it runs after the file's own hooks.
      after(resolve);
    });
  });
}
