import { type SourceText, tryParse } from "@leaderlab/check-model";
import { detectFileKind, readsYaml } from "./file-kinds.ts";
import { hasShellShebang } from "./scripts/script-kind.ts";

/** The programs that read a byte order mark as part of the first word, by the kind of their files. */
const programsWithoutBom: { readonly [kind: string]: string } = {
  "lnd.conf": "lnd",
  script: "a shell",
  nginx: "nginx",
  haproxy: "HAProxy",
  ".conf": "its program",
};

export interface EncodingOptions {
  /** The name of the file's kind. Default: it is detected. */
  readonly kind?: string | undefined;
  /** Whether another file mounts or includes it. It may then be a fragment, whose kind cannot be detected. */
  readonly isReferenced?: boolean;
}

/** Returns what is wrong and what to do, if the program that reads a file cannot read its encoding. */
export function explainEncoding(
  source: SourceText,
  options: EncodingOptions = {},
): string | undefined {
  const { file, bom } = source;
  const kind = bom === undefined ? undefined : findUtf8OnlyKind(source, options);
  if (kind === undefined) return undefined;
  if (bom !== "utf-8")
    return `${file} is UTF-16, which no program reads as a ${kind} file: save it as UTF-8 without a byte order mark`;
  const program = programsWithoutBom[kind];
  if (program === undefined) return undefined;
  return `${file} starts with a byte order mark, which ${program} reads as part of the first word: save it as UTF-8 without one`;
}

/** Returns the file's kind or extension. Returns undefined for YAML, and if its reader is unknown. */
function findUtf8OnlyKind(source: SourceText, options: EncodingOptions): string | undefined {
  const { file, text } = source;
  const kind = tryParse(() => detectFileKind(source, options.kind));
  if (kind === undefined) {
    const extensions = options.isReferenced === true ? [".env", ".conf"] : [".env"];
    return extensions.find((extension) => file.endsWith(extension));
  }
  // Any text that mentions lncli is detected as a script, but PowerShell's may have a byte order mark.
  const isGuessedScript =
    kind.name === "script" &&
    options.kind === undefined &&
    !hasShellShebang(text) &&
    !/\.(?:ba|da|a)?sh$/.test(file);
  return readsYaml(kind) || isGuessedScript ? undefined : kind.name;
}
