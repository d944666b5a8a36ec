/**
 * `npm run lnd-history -- CLONE` reads every release in a git clone of lnd. It writes the list of
 * releases, the history of their API and flags, and lnd's .proto files, and prints what is new.
 */
import { writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { readApiHistory, writeApiHistory } from "../api-history.ts";
import { buildHistory } from "./build-history.ts";
import { readReleases } from "./release-tags.ts";

function fail(message: string): never {
  console.error(
    `lnd-history: ${message} Pass a clone of lnd with all its tags: npm run lnd-history -- ../lnd`,
  );
  process.exit(2);
}

const [folder = fail("The folder is missing.")] = process.argv.slice(2);
// npm runs scripts in the repository's root, and keeps the caller's folder in INIT_CWD.
const clone = resolve(process.env["INIT_CWD"] ?? "", folder);
const sources = await Promise.try(readReleases, clone).catch(() =>
  fail(`git cannot read ${clone}.`),
);
const known = readApiHistory().releases;
const missing = known.find((version) => !sources.some((source) => source.version === version));
if (missing !== undefined) fail(`${clone} lacks the tag v${missing}-beta.`);

const { history, protos } = buildHistory(sources);
writeApiHistory(history);
for (const [name, text] of protos)
  writeFileSync(new URL(`../../protos/${name}`, import.meta.url), text);

const verbs: Readonly<Record<string, string>> = { "+": "adds", d: "deprecates", "-": "removes" };
for (const [index, version] of history.releases.entries()) {
  if (known.includes(version)) continue;
  for (const [key, letters] of history.rows) {
    const letter = letters.charAt(index);
    if (letter !== letters[index - 1]) console.log(`${version} ${verbs[letter]} ${key}`);
  }
}
console.log(`Wrote ${sources.length} releases. Now run \`npm run gen\`.`);
