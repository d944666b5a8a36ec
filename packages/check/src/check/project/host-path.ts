// The functions of node:path, with forward slashes on every system. Formats recognize files by their
// names, and reports and patches print them.
import * as path from "node:path";
import { toPortablePath } from "@leaderlab/files/system";

export { basename, dirname, isAbsolute } from "node:path";

export const join = (...parts: readonly string[]) => toPortablePath(path.join(...parts));
export const relative = (from: string, to: string) => toPortablePath(path.relative(from, to));
export const resolve = (file: string) => toPortablePath(path.resolve(file));
