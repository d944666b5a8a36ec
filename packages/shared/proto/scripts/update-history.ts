/**
 * `npm run lnd-history -- FOLDER …` reads checkouts of lnd, and updates their releases' columns in
 * protos/lnd-api-history.tsv. Run it before adding a release's new definitions to protos/.
 */
import { resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { readApiHistory, withRelease, writeApiHistory } from "./api-history.ts";
import { readCheckout } from "./read-checkout.ts";
import { readSurface } from "./read-surface.ts";

const usage =
  "Check out a release's tag or master of lnd, and pass its folder: npm run lnd-history -- ../lnd";

function fail(message: string): never {
  console.error(`lnd-history: ${message}`);
  process.exit(2);
}

const folders = process.argv.slice(2);
if (folders.length === 0) fail(usage);
const ours = readSurface(fileURLToPath(new URL("../protos/lnd", import.meta.url)));
let history = readApiHistory();
for (const folder of folders) {
  // npm runs scripts in the repository's root, and keeps the caller's folder in INIT_CWD.
  const path = resolve(process.env["INIT_CWD"] ?? "", folder);
  const { release, api } = readCheckout(path) ?? fail(`${path} is not a checkout of lnd. ${usage}`);
  console.log(`${folder} is lnd ${release}.`);
  history = withRelease(history, release, { theirs: api, ours });
  for (const key of api.keys()) if (!ours.has(key)) console.log(`${release}: protos/ lacks ${key}`);
}
writeApiHistory(history);
console.log("Wrote protos/lnd-api-history.tsv; now run `npm run gen`.");
