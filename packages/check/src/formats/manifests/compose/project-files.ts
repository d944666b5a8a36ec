import type { SourceText } from "../../../model/files/source-text.ts";
import { readYaml } from "../../../model/files/yaml-document.ts";
import { itemsAt, textAt, type YamlNode } from "../../../model/files/yaml-node.ts";
import type { ComposeInterpolator } from "./compose-texts.ts";
import { mergeParts } from "./merge-services.ts";

/** Compose merges these files with the override file in the same folder. */
const mainFile = /^((?:docker-)?compose)(\.ya?ml)$/;
const overrideFile = /^((?:docker-)?compose)\.override(\.ya?ml)$/;

/** Loads the files of one compose project, skipping those that cannot be read. */
export class ProjectFiles {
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
    const main = overrideFile.test(name)
      ? this.read(name.replace(overrideFile, "$1$2"))
      : undefined;
    const override = mainFile.test(name)
      ? this.read(name.replace(mainFile, "$1.override$2"))
      : undefined;
    const included = itemsAt(checkedRoot, "include").map((item) =>
      this.read(textAt(item, "path") ?? textAt(item) ?? ""),
    );
    return mergeAll([main, checkedRoot, override, ...included]);
  }

  /** Parses another file of the project. Returns undefined if it cannot be read. */
  read(path: string): YamlNode | undefined {
    const text = path === "" ? undefined : this.#readFile(path);
    const file = this.#source.file.replace(/[^/]*$/, path.replace(/^\.\//, ""));
    return text === undefined ? undefined : this.#parseRoot({ file, text });
  }

  #parseRoot(source: SourceText): YamlNode | undefined {
    this.#interpolator.add(source);
    return mergeAll(readYaml(source).map(({ root }) => root));
  }
}

function mergeAll(parts: readonly (YamlNode | undefined)[]): YamlNode | undefined {
  const [first, ...others] = parts.flatMap((part) => part ?? []);
  return first && others.reduce((base, part) => mergeParts(base, part), first);
}
