import { decodeSource, SourceError, type SourceText, tryParse } from "@leaderlab/check-model";
import { detectFileKind, readsYaml } from "./file-kinds.ts";
import { hasShellShebang } from "./scripts/script-kind.ts";

type ReadFile = (path: string) => string | undefined;

/** The non-YAML file kinds whose programs skip a UTF-8 byte order mark. */
const kindsThatSkipBom = new Set(["caddy", "dockerfile", "systemd"]);

const describeUtf16 = (file: string) =>
  `${file} is UTF-16, which its program cannot read: save it as UTF-8 without a byte order mark`;
const describeBom = (file: string) =>
  `${file} starts with a byte order mark, which its program may read as part of the first word: save it as UTF-8 without one`;

/**
 * Returns what is wrong and what to do, if the program that reads a file cannot read its encoding.
 * `kindName` defaults to the detected kind.
 */
export function explainEncoding(source: SourceText, kindName?: string): string | undefined {
  const { file, text, bom, isInFolder } = source;
  if (bom === undefined) return undefined;
  const kind = tryParse(() => detectFileKind(source, kindName));
  if (kind === undefined)
    return isEnvFile(file) && bom !== "utf-8" ? describeUtf16(file) : undefined;
  // Any text in a folder that mentions lncli is detected as a script, but it may be PowerShell's.
  const isGuessedScript =
    isInFolder &&
    kind.name === "script" &&
    !hasShellShebang(text) &&
    !/\.(?:ba|da|a)?sh$/.test(file);
  if (readsYaml(kind) || isGuessedScript) return undefined;
  if (bom !== "utf-8") return describeUtf16(file);
  return kindsThatSkipBom.has(kind.name) ? undefined : describeBom(file);
}

/** Returns an error message if a referenced file is UTF-16, which only YAML may be. */
export function explainReferencedUtf16({ file, bom }: SourceText): string | undefined {
  return bom?.startsWith("utf-16") && !isYaml(file) ? describeUtf16(file) : undefined;
}

/**
 * Wraps the reader of the files that a file of this kind refers to. Such a file may be a fragment
 * under any name, so a byte order mark is a SourceError unless its program is known to skip it.
 */
export function refuseUnskippedBoms(readFile: ReadFile, kindName: string): ReadFile {
  return (path) => {
    const text = readFile(path);
    if (text === undefined) return undefined;
    const source = decodeSource(path, text);
    if (source.bom === undefined) return text;
    const kind = tryParse(() => detectFileKind(source));
    const isSkipped =
      isYaml(path) ||
      kindName === "caddy" ||
      (kindName === "compose" && isEnvFile(path)) ||
      kindsThatSkipBom.has(kind?.name ?? "");
    if (!isSkipped) throw new SourceError(describeBom(path));
    return source.text;
  };
}

const isYaml = (file: string) => /\.ya?ml$/.test(file);
const isEnvFile = (file: string) => /\.env(\.[\w-]+)?$/.test(file);
