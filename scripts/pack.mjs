// The steps of `npm pack` before and after the build, which npm runs in between as `prepare`.
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { ensureInstalled, root } from "./install.mjs";
import { trimManifest } from "./trim-manifest.mjs";

if (process.argv[2] === "before") {
  // The types need the compiler, which `npm start` does not install.
  ensureInstalled();
} else {
  const { name, version } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));
  // npm resolves the destination from the folder in which it was started.
  const { INIT_CWD = root, npm_config_pack_destination = ".", npm_config_dry_run } = process.env;
  const tarball = resolve(INIT_CWD, npm_config_pack_destination, `${name}-${version}.tgz`);
  if (npm_config_dry_run !== "true" && existsSync(tarball)) {
    writeFileSync(tarball, trimManifest(readFileSync(tarball)));
  }
}
