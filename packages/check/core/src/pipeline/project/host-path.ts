// Like node:path, but with forward slashes on every platform, for format detection, reports and patches.
import * as path from "node:path";
import { toPortablePath } from "@leaderlab/files/system";

export { basename, dirname, isAbsolute } from "node:path";

export const join = (...parts: readonly string[]) => toPortablePath(path.join(...parts));
export const relative = (from: string, to: string) => toPortablePath(path.relative(from, to));
export const resolve = (file: string) => toPortablePath(path.resolve(file));
