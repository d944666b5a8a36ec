/**
 * `npm run lnd-history -- v0.22.0-beta master` downloads these lnd versions as Go modules and
 * updates their columns in protos/lnd-api-history.tsv. Run it before adding a release's new
 * definitions to protos/.
 */
import { spawnSync } from "node:child_process";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { readApiHistory, withRelease, writeApiHistory } from "./api-history.ts";
import { readSurface } from "./read-surface.ts";

const usage = "Pass lnd tags or master, for example: npm run lnd-history -- v0.22.0-beta master";

function fail(message: string): never {
  console.error(`lnd-history: ${message}`);
  process.exit(2);
}

/**
 * Downloads a release and returns its folder. The folder is derived from the zip path, which is all
 * that `go` reports if the module needs a newer Go version.
 */
function download(tag: string): string {
  const args = ["mod", "download", "-json", `github.com/lightningnetwork/lnd@${tag}`];
  const env = { ...process.env, GOTOOLCHAIN: "local" };
  const go = spawnSync("go", args, { cwd: tmpdir(), env, encoding: "utf8", timeout: 600_000 });
  if (go.error !== undefined) fail(`cannot run go: ${go.error.message}`);
  const result: { Zip?: string; Error?: string } = JSON.parse(go.stdout || "{}");
  const zip = result.Zip ?? fail(result.Error ?? go.stderr);
  return zip.replace(/cache.download.(.*).@v.(.*)\.zip$/, "$1@$2");
}

const tags = process.argv.slice(2);
if (tags.length === 0) fail(usage);
const ours = readSurface(fileURLToPath(new URL("../protos/lnd", import.meta.url)));
let history = readApiHistory();
for (const tag of tags) {
  const release = /^master$|(?<=^v)0\.\d+\.\d+/.exec(tag)?.[0] ?? fail(usage);
  const theirs = readSurface(join(download(tag), "lnrpc"));
  history = withRelease(history, release, { theirs, ours });
  for (const key of theirs.keys()) if (!ours.has(key)) console.log(`${tag}: protos/ lacks ${key}`);
}
writeApiHistory(history);
console.log("Wrote protos/lnd-api-history.tsv; now run `npm run gen`.");
