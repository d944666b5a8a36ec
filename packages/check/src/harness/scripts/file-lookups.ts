import type { CommandContext } from "./just-bash.ts";

/** The paths that a script looked for without having written them, and whether it wanted their content. */
export type FileLookups = ReadonlyMap<string, "read" | "tested">;

const maxLookups = 200;

/** Records the files that a script expects from its machine, since the virtual one may lack them. */
export function recordLookups(fs: CommandContext["fs"]): FileLookups {
  const lookups = new Map<string, "read" | "tested">();
  const written = new Set<string>();
  const uses = {
    exists: "tested",
    stat: "tested",
    readFileBuffer: "read",
    writeFile: "written",
  } as const;
  for (const [method, use] of Object.entries(uses)) {
    const original = Reflect.get(fs, method).bind(fs);
    Reflect.set(fs, method, (path: string, ...rest: unknown[]) => {
      const isSettled =
        written.has(path) ||
        lookups.get(path) === "read" ||
        /^\/(?:dev|(?:usr\/)?bin)\//.test(path);
      if (use === "written") written.add(path);
      if (use === "written" && !isSettled) lookups.delete(path);
      if (use !== "written" && !isSettled && lookups.size < maxLookups) lookups.set(path, use);
      return original(path, ...rest);
    });
  }
  return lookups;
}
