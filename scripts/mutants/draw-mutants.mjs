// Finds small changes to source files that a test should notice, and draws some of them.
import { createHash } from "node:crypto";
import { transformSync } from "esbuild";

const swapped = {
  "===": "!==",
  "!==": "===",
  "<": "<=",
  "<=": "<",
  ">": ">=",
  ">=": ">",
  "&&": "||",
  "||": "&&",
  true: "false",
  false: "true",
};

/** Each kind of change: where it applies in code that Biome has formatted, and the replacement. */
const kinds = {
  comparison: [/(?<= )(?:[=!]==|[<>]=?)(?= )/g, (text) => swapped[text]],
  logic: [/(?<= )(?:&&|\|\|)(?=\s)/g, (text) => swapped[text]],
  boolean: [/\b(?:true|false)\b/g, (text) => swapped[text]],
  constant: [/(?<![\w.])(?:0x[\da-f_]+|\d[\d_]*)n?(?![\w.])/g, plusOne],
  condition: [
    /(?<=\bif )\(.*?\)(?= (?:\{$|return|throw|continue|break))/gm,
    (text) => `(!${text})`,
  ],
  "call removed": [/(?<=[;{}]\n +)(?:await )?[\w#.?]+\(.*\);$/gm, () => ";"],
};

function plusOne(text) {
  return `${BigInt(text.replace(/[_n]/g, "")) + 1n}${text.endsWith("n") ? "n" : ""}`;
}

const comment = /\/\*[\s\S]*?\*\/|\/\/.*/;
const string = /"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|`(?:\\[\s\S]|[^`\\])*`/;
const regExp = /(?<=[\s(![])\/(?![ =])(?:\\.|\[(?:\\.|[^\]\\\n])*\]|[^/\\[\n])+\//;
const notCode = new RegExp([comment, string, regExp].map(({ source }) => source).join("|"), "g");

/** Up to `count` mutants of these `{ file, text }`. The same seed and sources give the same mutants. */
export function drawMutants(sources, { seed, count }) {
  const rankOf = ({ file, from, kind }) =>
    createHash("sha256").update(`${seed} ${file} ${from} ${kind}`).digest("hex");
  const shuffled = sources
    .flatMap(changesIn)
    .map((change) => ({ ...change, rank: rankOf(change) }))
    .sort((one, other) => (one.rank < other.rank ? -1 : 1));
  const mutants = [];
  for (const { file, text, kind, from, to, replacement } of shuffled) {
    if (mutants.length === count) break;
    const mutated = text.slice(0, from) + replacement + text.slice(to);
    if (!changesProgram(text, mutated)) continue;
    const line = text.slice(0, from).split("\n").length;
    const [before, after] = [text, mutated].map((one) => one.split("\n")[line - 1].trim());
    mutants.push({ file, text: mutated, kind, line, before, after });
  }
  return mutants;
}

function changesIn({ file, text }) {
  const code = text.replace(notCode, (found) => found.replace(/./g, " "));
  return Object.entries(kinds).flatMap(([kind, [pattern, replace]]) =>
    [...code.matchAll(pattern)].map(({ 0: found, index: from }) => {
      const to = from + found.length;
      return { file, text, kind, from, to, replacement: replace(text.slice(from, to)) };
    }),
  );
}

/** False for a change that breaks the syntax, or only affects types. */
function changesProgram(text, mutated) {
  const compiled = (source) => transformSync(source, { loader: "ts", minifyWhitespace: true }).code;
  try {
    return compiled(text) !== compiled(mutated);
  } catch {
    return false;
  }
}
