// `npm run dev -- COMMAND` runs leaderlab from source, without a build. It bundles the source as
// the test runner does, which is faster than loading a thousand files one by one. The default
// command is `up`.
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { stop } from "esbuild";
import { compiledName, compileTests } from "./tests/compile-tests.mjs";

const main = "apps/cli/src/main.ts";
const { folder, problems } = await compileTests([main]);
await stop();
if (problems.has(main)) {
  console.error(`leaderlab ${problems.get(main)}`);
  process.exit(1);
}
if (process.argv.length === 2) process.argv.push("up");
await import(pathToFileURL(join(folder, compiledName(main))).href);
