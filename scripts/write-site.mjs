// `npm run site` writes dist/site: the course, and the manual in manual/.
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { build } from "./build.mjs";
import { ensureInstalled, root } from "./install.mjs";
import { buildSite } from "./site.mjs";

/**
 * Writes the course and the manual into `folder`, and returns the exit code. The workspace must
 * have been built. Without a `siteUrl`, the manual works only at /manual/.
 * @param {string} folder
 * @param {string} siteUrl
 */
export async function writeSite(folder, siteUrl) {
  const base = new URL("manual/", siteUrl || "http://localhost/").pathname;
  const script = join(root, "scripts", "manual", "build-manual.ts");
  const args = [script, join(folder, "manual"), base];
  const { status } = spawnSync(process.execPath, args, { cwd: root, stdio: "inherit" });
  if (status === 0) await buildSite({ folder, siteUrl, hasManual: true });
  return status ?? 1;
}

/**
 * Returns the value of `--url` with a trailing slash. Exits if the arguments are invalid.
 * @param {string[]} args
 */
function readSiteUrl(args) {
  if (args.length === 0) return "";
  const [flag, text = "", ...rest] = args.flatMap((arg) => arg.split(/(?<=^--url)=/));
  if (
    flag === "--url" &&
    rest.length === 0 &&
    /^https?:\/\/[^?#]+$/.test(text) &&
    URL.canParse(text)
  )
    return new URL(text).href.replace(/\/?$/, "/");
  console.error("Usage: npm run site -- [--url https://NAME.github.io/leaderlab/]");
  process.exit(2);
}

if (import.meta.main) {
  const siteUrl = readSiteUrl(process.argv.slice(2));
  ensureInstalled();
  await build();
  process.exitCode = await writeSite(join(root, "dist", "site"), siteUrl);
  if (process.exitCode === 0)
    console.log("The site is in dist/site; serve it with any web server.");
}
