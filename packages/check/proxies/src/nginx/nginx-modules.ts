import { existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";

/**
 * Returns the `load_module` directives with which an installed nginx gets its modules, such as `stream`.
 * `version` is the output of `nginx -V`. The paths are made absolute, because the lab has its own prefix.
 */
export function listModuleDirectives(version: string): string {
  const getOption = (name: string) => new RegExp(`--${name}=(\\S+)`).exec(version)?.[1];
  const prefix = getOption("prefix") ?? "/usr/local/nginx";
  const mainFile = resolve(prefix, getOption("conf-path") ?? "conf/nginx.conf");
  // Debian lists the modules in the first folder, and Fedora in the second.
  const listed = [join(dirname(mainFile), "modules-enabled"), join(prefix, "modules")]
    .filter((folder) => existsSync(folder))
    .flatMap((folder) => readdirSync(folder).map((name) => join(folder, name)))
    .filter((file) => file.endsWith(".conf") && existsSync(file))
    .toSorted()
    .flatMap((file) => [...readFileSync(file, "utf8").matchAll(/^\s*load_module\s+"?([^\s";]+)/gm)])
    .map(([, path = ""]) => resolve(prefix, path));
  // Other builds, such as conda-forge's, have no such list, and leave it to the user to load `stream`.
  const stream = resolve(prefix, getOption("modules-path") ?? "modules", "ngx_stream_module.so");
  const paths = listed.length === 0 && existsSync(stream) ? [stream] : listed;
  return paths.map((path) => `load_module "${path}";\n`).join("");
}
