/** Lists the public members of a type in TypeScript, Python or Go, by reading its source. */
import assert from "node:assert/strict";
import { projectFiles } from "./source-files.ts";

const files = projectFiles();
const joinFiles = (pattern: RegExp) =>
  files.flatMap(({ path, text }) => (pattern.test(path) ? text : [])).join("\n");
const listMatches = (text: string, pattern: RegExp) =>
  [...text.matchAll(pattern)].map(([, name = ""]) => name);

const typescript = joinFiles(
  /^packages\/(lab\/core|lnd\/sim|cluster\/faults|cluster\/core\/src\/time)\/(?!.*\.test\.ts$).*\.ts$/,
);
const python = joinFiles(/^clients\/python\/leaderlab\/.*\.py$/).replace(/""".*?"""/gs, "");
const go = joinFiles(/^clients\/go\/(?!.*_test\.go$)[^/]*\.go$/).replace(/\/\/.*/g, "");

/** Lists the members of an interface and of those that it extends, except the `@internal` ones. */
export function listInterfaceMembers(name: string): readonly string[] {
  const declaration = new RegExp(`^export interface ${name}\\b([^{]*)\\{$(.*?)^\\}`, "gms");
  const [found, ...others] = typescript.matchAll(declaration);
  assert.ok(found !== undefined && others.length === 0, `expected one interface ${name}`);
  const [, heritage = "", body = ""] = found;
  const own = body.replace(/@internal.*?\*\/\n.*?$/gms, "");
  const bases = listMatches(heritage.replace(/Pick<.*?>|AsyncDisposable/gs, ""), /\b([A-Z]\w*)/g);
  return [
    ...listMatches(own, /^ {2}(?:readonly )?(\w+)[?(:<]/gm),
    ...listMatches(heritage, /"(\w+)"/g),
    ...bases.flatMap(listInterfaceMembers),
  ];
}

/** Lists the methods and attributes of a class and its bases, or with `name()` a method's parameters. */
export function listPythonMembers(name: string): readonly string[] {
  if (name.endsWith("()")) {
    const signature = new RegExp(`^ {4}def ${name.slice(0, -2)}\\((.*?)\\) ->`, "ms");
    return listMatches(signature.exec(python)?.[1] ?? "", /(\w+): /g);
  }
  const declaration = new RegExp(`^class ${name}(?:\\((.*)\\))?:\\n((?: .*\\n|\\n)*)`, "m");
  const [, bases = "", body = ""] = declaration.exec(python) ?? [];
  return [
    ...listMatches(body, /^(?: {4}(?:def )?| +self\.)([a-z]\w*)(?:\(|: | = )/gm),
    ...listMatches(bases, /(\w+)/g).flatMap(listPythonMembers),
  ];
}

/** Lists the exported methods and fields of a type, including those of embedded types. */
export function listGoMembers(name: string): readonly string[] {
  const [, body = ""] = new RegExp(`^type ${name} struct \\{$(.*?)^\\}`, "ms").exec(go) ?? [];
  return [
    ...listMatches(go, new RegExp(`^func \\(\\w+ \\*?${name}\\) ([A-Z]\\w*)`, "gm")),
    ...listMatches(body, /^\t([A-Z]\w*(?:, \w+)*) +\S/gm).flatMap((names) => names.split(", ")),
    ...listMatches(body, /^\t([A-Z]\w*) *$/gm).flatMap(listGoMembers),
  ];
}
