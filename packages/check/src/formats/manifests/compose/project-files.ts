import type { SourceText } from "../../../model/files/source-text.ts";
import { readYaml } from "../../../model/files/yaml-document.ts";
import { itemsAt, textAt, type YamlNode } from "../../../model/files/yaml-node.ts";
import type { ComposeTexts } from "./compose-texts.ts";
import { mergeParts } from "./merge-services.ts";

/** Compose reads these together with the override next to them. */
const mainFile = /^((?:docker-)?compose)(\.ya?ml)$/;
const overrideFile = /^((?:docker-)?compose)\.override(\.ya?ml)$/;

/** The files of one compose project, as far as they can be read. */
export class ProjectFiles {
  readonly #source: SourceText;
  readonly #texts: ComposeTexts;
  readonly #readFile: (path: string) => string | undefined;

  constructor(
    source: SourceText,
    texts: ComposeTexts,
    readFile: (path: string) => string | undefined,
  ) {
    this.#source = source;
    this.#texts = texts;
    this.#readFile = readFile;
  }

  /** Everything that compose reads when it is given the checked file, as one document. Throws a SourceError. */
  whole(): YamlNode | undefined {
    const own = this.#rootOf(this.#source);
    const name = this.#source.file.replace(/^.*\//, "");
    const before = overrideFile.test(name)
      ? this.read(name.replace(overrideFile, "$1$2"))
      : undefined;
    const after = mainFile.test(name)
      ? this.read(name.replace(mainFile, "$1.override$2"))
      : undefined;
    const included = itemsAt(own, "include").map((item) =>
      this.read(textAt(item, "path") ?? textAt(item) ?? ""),
    );
    return merged([before, own, after, ...included]);
  }

  /** Another file of the project; undefined when it cannot be read. */
  read(path: string): YamlNode | undefined {
    const text = path === "" ? undefined : this.#readFile(path);
    const file = this.#source.file.replace(/[^/]*$/, path.replace(/^\.\//, ""));
    return text === undefined ? undefined : this.#rootOf({ file, text });
  }

  #rootOf(source: SourceText): YamlNode | undefined {
    this.#texts.add(source);
    return merged(readYaml(source).map(({ root }) => root));
  }
}

function merged(parts: readonly (YamlNode | undefined)[]): YamlNode | undefined {
  const [first, ...others] = parts.flatMap((part) => part ?? []);
  return first && others.reduce((base, part) => mergeParts(base, part), first);
}
