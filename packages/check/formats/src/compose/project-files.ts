import {
  itemsAt,
  type Notice,
  readYaml,
  SourcePositions,
  type SourceText,
  textAt,
  type YamlNode,
} from "@leaderlab/check-model";
import { needsCompose } from "./compose-keys.ts";
import type { ComposeInterpolator } from "./compose-texts.ts";
import { findMixedForms, mergeParts } from "./merge-services.ts";

/** The files that Compose looks for, in its order of preference. */
export const mainNames = [
  "compose.yaml",
  "compose.yml",
  "docker-compose.yml",
  "docker-compose.yaml",
];
/** Compose merges the first of these that exists into the main file, whatever that is called. */
export const overrideNames = [
  "compose.override.yml",
  "compose.override.yaml",
  "docker-compose.override.yml",
  "docker-compose.override.yaml",
];

/** Loads the files of one compose project, skipping those that cannot be read. */
export class ProjectFiles {
  /** Notices about the features that only Docker Compose itself can resolve. */
  readonly unresolved: Notice[] = [];
  readonly #source: SourceText;
  readonly #interpolator: ComposeInterpolator;
  readonly #readFile: (path: string) => string | undefined;

  constructor(
    source: SourceText,
    interpolator: ComposeInterpolator,
    readFile: (path: string) => string | undefined,
  ) {
    this.#source = source;
    this.#interpolator = interpolator;
    this.#readFile = readFile;
  }

  /**
   * Returns one document that combines the checked file, its override file and the files that it
   * includes. Throws a SourceError if any of them is invalid.
   */
  readMerged(): YamlNode | undefined {
    const checkedRoot = this.#parseRoot(this.#source);
    const name = this.#source.file.replace(/^.*\//, "");
    const main = overrideNames.includes(name) ? this.#readFirst(mainNames) : undefined;
    const override = mainNames.includes(name) ? this.#readFirst(overrideNames) : undefined;
    const included = itemsAt(checkedRoot, "include").map((item) => {
      const path = textAt(item) ?? textAt(item, "path") ?? "";
      const root = this.read(path);
      // A file in another folder has its own .env and relative paths.
      if (root === undefined || item.kind !== "scalar" || /[^.]\/|\.\.\//.test(path))
        this.unresolved.push(needsCompose("include", item.position));
      return root;
    });
    const mixed = findMixedForms(main, checkedRoot) ?? findMixedForms(checkedRoot, override);
    if (mixed !== undefined) this.unresolved.push(needsCompose("merging a list with a map", mixed));
    return mergeAll([main, checkedRoot, override, ...included]);
  }

  read(path: string): YamlNode | undefined {
    const text = path === "" ? undefined : this.#readFile(path);
    const file = this.#source.file.replace(/[^/]*$/, () => path.replace(/^\.\//, ""));
    return text === undefined ? undefined : this.#parseRoot({ file, text });
  }

  #readFirst(names: readonly string[]): YamlNode | undefined {
    const first = names.find((name) => this.#readFile(name) !== undefined);
    return first === undefined ? undefined : this.read(first);
  }

  #parseRoot(source: SourceText): YamlNode | undefined {
    this.#interpolator.add(source);
    const tag = /(?<=:[ \t]+)!(?:override|reset)\b/.exec(source.text);
    if (tag !== null) {
      const position = new SourcePositions(source).between(tag.index, tag.index + tag[0].length);
      this.unresolved.push(needsCompose(tag[0], position));
    }
    return mergeAll(readYaml(source).map(({ root }) => root));
  }
}

function mergeAll(parts: readonly (YamlNode | undefined)[]): YamlNode | undefined {
  const [first, ...others] = parts.flatMap((part) => part ?? []);
  return first && others.reduce((base, part) => mergeParts(base, part), first);
}
