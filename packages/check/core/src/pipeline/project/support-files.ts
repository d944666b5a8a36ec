import { baseName, mayConcernFence, type SourceText } from "@leaderlab/check-model";

type ReadFile = (path: string) => string | undefined;

/** Returns whether a file is SQL about the fence. It is read with the deployment, and has no verdict of its own. */
export const isFenceSql = ({ file, text }: SourceText) =>
  file.endsWith(".sql") && mayConcernFence(text);

/** Returns whether a file holds variables, which matter only to the unit or service that loads them. */
export const isEnvFile = ({ file }: SourceText) => file.endsWith(".env");

/** Supplies the environment files that were passed by name, and records which of them were used. */
export class NamedEnvFiles {
  readonly #files: readonly SourceText[];
  readonly #usedTexts = new Set<string>();

  constructor(files: readonly SourceText[]) {
    this.#files = files;
  }

  /** Extends a reader, so that it falls back to the only passed file that has the wanted name. */
  extend(readFile: ReadFile): ReadFile {
    return (path) => {
      const [only, ...others] = this.#files.filter(({ file }) => baseName(file) === baseName(path));
      const text = readFile(path) ?? (others.length === 0 ? only?.text : undefined);
      if (text !== undefined && only !== undefined) this.#usedTexts.add(text);
      return text;
    };
  }

  listUnused(): readonly SourceText[] {
    return this.#files.filter(({ text }) => !this.#usedTexts.has(text));
  }
}
