// The entry point of the single executable. The first start unpacks the embedded package into the
// user's cache folder, and every start runs it from there.
const { chmodSync, existsSync, mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } =
  require("node:fs");
const { createRequire } = require("node:module");
const { homedir } = require("node:os");
const { dirname, join } = require("node:path");
const { getAsset } = require("node:sea");
const { gunzipSync } = require("node:zlib");

const cache = join(process.env["XDG_CACHE_HOME"] || join(homedir(), ".cache"), "leaderlab");
const folder = join(cache, getAsset("digest", "utf8"));
if (!existsSync(folder)) unpack();
createRequire(join(folder, "main.js"))("./node_modules/leaderlab/apps/cli/bin/leaderlab.js");

/**
 * Unpacks into a temporary folder and then renames it, so that concurrent first starts do not
 * interfere.
 */
function unpack() {
  mkdirSync(cache, { recursive: true, mode: 0o700 });
  const staging = mkdtempSync(join(cache, "new-"));
  const content = gunzipSync(Buffer.from(getAsset("package")));
  const listEnd = content.indexOf("\n");
  let start = listEnd + 1;
  for (const [path, size] of JSON.parse(content.subarray(0, listEnd).toString())) {
    mkdirSync(dirname(join(staging, path)), { recursive: true });
    writeFileSync(join(staging, path), content.subarray(start, start + size));
    start += size;
  }
  chmodSync(staging, 0o700);
  try {
    renameSync(staging, folder);
  } catch (error) {
    rmSync(staging, { recursive: true, force: true });
    if (!existsSync(folder)) throw error;
  }
}
