import { existsSync, readFileSync, watch } from "node:fs";
import { dirname } from "node:path";

/** Waits until a file exists and returns its content. */
export function contentOf(path: string): Promise<string> {
  return new Promise((resolve) => {
    const watcher = watch(dirname(path), () => check());
    const check = () => {
      if (!existsSync(path)) return;
      watcher.close();
      resolve(readFileSync(path, "utf8"));
    };
    check();
  });
}
