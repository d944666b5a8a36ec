// Lets workspace code import "leaderlab/etcd" as if the package were installed.
import { existsSync, realpathSync, rmSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { root } from "./install.mjs";

/** Symlinks node_modules/leaderlab to the workspace root. */
export function linkSelf() {
  const link = join(root, "node_modules", "leaderlab");
  if (existsSync(link) && realpathSync.native(link) === realpathSync.native(root)) return;
  rmSync(link, { recursive: true, force: true });
  symlinkSync("..", link, "junction");
}
