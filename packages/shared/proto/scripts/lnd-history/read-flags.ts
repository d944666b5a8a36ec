import { posix } from "node:path";
import type { ReleaseSource } from "./release-tags.ts";

/** A command-line flag of lnd. */
export interface Flag {
  readonly name: string;
  /** Whether the help leaves it out, which is how lnd deprecates a flag. */
  readonly isHidden: boolean;
}

const modulePath = "github.com/lightningnetwork/lnd";

/** Matches a struct's exported or embedded field, with its package, its type and its tag. */
const fieldPattern =
  /^\t(?:[A-Z]\w*\s+)?(?:\*?(?:(\w+)\.)?(\w+)|\S+)(?:\s+`(.*)`)?\s*(?:\/\/.*)?$/gm;

/**
 * Lists the flags of a release build. lnd declares them with the tags of go-flags, in the struct
 * `Config` and in the structs that it contains.
 */
export function readFlags(source: ReleaseSource): Flag[] {
  const [, releaseTags = ""] =
    /^RELEASE_TAGS = (.*)/m.exec(source.read("make/release_flags.mk")) ?? [];
  const buildTags = new Set([...releaseTags.split(" "), "linux", "amd64"]);

  function findStruct(folder: string, type: string) {
    const pattern = new RegExp(`^type ${type} struct \\{\\n([^]*?)^\\}`, "m");
    return source.paths
      .values()
      .filter((path) => posix.dirname(path) === folder && /(?<!_test)\.go$/.test(path))
      .map((path) => source.read(path))
      .filter((file) => isBuilt(file, buildTags))
      .map((file) => ({ file, body: pattern.exec(file)?.[1] }))
      .find(({ body }) => body !== undefined);
  }

  function* scan(
    folder: string,
    type: string,
    parent: Flag,
    seen: readonly string[],
  ): Generator<Flag> {
    const id = `${folder}.${type}`;
    const { file = "", body = "" } = (!seen.includes(id) && findStruct(folder, type)) || {};
    for (const [, qualifier, fieldType = "", tag = ""] of body.matchAll(fieldPattern)) {
      const read = (key: string) => new RegExp(`(?:^|\\s)${key}:"(.*?)"`).exec(tag)?.[1];
      const isHidden = parent.isHidden || read("hidden") !== undefined;
      const [long, namespace] = [read("long"), read("group") && read("namespace")];
      if (long !== undefined) yield { name: parent.name + long, isHidden };
      const home = qualifier === undefined ? folder : findImport(file, qualifier);
      if (home === undefined || !/^\w+$/.test(fieldType)) continue;
      const name = namespace ? `${parent.name}${namespace}.` : parent.name;
      yield* scan(home, fieldType, { name, isHidden }, [...seen, id]);
    }
  }

  return [...scan(".", "Config", { name: "", isHidden: false }, [])];
}

/** Returns the folder of a package that a file imports, if that package is part of lnd. */
function findImport(file: string, name: string): string | undefined {
  const imports = file.matchAll(
    new RegExp(`^(?:import |\\t)(?:(\\w+) )?"${modulePath}/(.+)"$`, "gm"),
  );
  return imports.find(([, alias, path = ""]) => (alias ?? posix.basename(path)) === name)?.[2];
}

/** Evaluates a file's `//go:build` line, from the innermost parentheses outwards. */
function isBuilt(file: string, tags: ReadonlySet<string>): boolean {
  const evaluate = (expression: string): boolean => {
    const reduced = expression.replace(/\(([^()]*)\)/, (_, inner) => String(evaluate(inner)));
    if (reduced !== expression) return evaluate(reduced);
    const holds = (term: string): boolean =>
      term.startsWith("!") ? !holds(term.slice(1)) : term === "true" || tags.has(term);
    return expression.split(" || ").some((terms) => terms.split(" && ").every(holds));
  };
  return evaluate(/^\/\/go:build (.*)/m.exec(file)?.[1] ?? "true");
}
