// Finds small changes to source files that a test should catch, and picks a random sample of them.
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

/**
 * The mutation operators. Each has a pattern that matches Biome-formatted code, and a function that
 * returns the replacement.
 */
const operators = {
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

/**
 * Returns up to `count` mutants of the `{ file, text }` sources. The same seed and sources give the
 * same mutants.
 */
export function sampleMutants(sources, { seed, count }) {
  const computeRank = ({ file, from, kind }) =>
    createHash("sha256").update(`${seed} ${file} ${from} ${kind}`).digest("hex");
  const shuffled = sources
    .flatMap(findChanges)
    .map((change) => ({ ...change, rank: computeRank(change) }))
    .sort((a, b) => (a.rank < b.rank ? -1 : 1));
  const mutants = [];
  for (const { file, text, kind, from, to, replacement } of shuffled) {
    if (mutants.length === count) break;
    const mutated = text.slice(0, from) + replacement + text.slice(to);
    if (!changesProgram(text, mutated)) continue;
    const line = text.slice(0, from).split("\n").length;
    const [before, after] = [text, mutated].map((source) => source.split("\n")[line - 1].trim());
    mutants.push({ file, text: mutated, kind, line, before, after });
  }
  return mutants;
}

function findChanges({ file, text }) {
  const code = text.replace(notCode, (found) => found.replace(/./g, " "));
  return Object.entries(operators).flatMap(([kind, [pattern, replace]]) =>
    [...code.matchAll(pattern)].map(({ 0: found, index: from }) => {
      const to = from + found.length;
      return { file, text, kind, from, to, replacement: replace(text.slice(from, to)) };
    }),
  );
}

/** Returns false for a change that breaks the syntax or affects only types. */
function changesProgram(text, mutated) {
  const compiled = (source) => transformSync(source, { loader: "ts", minifyWhitespace: true }).code;
  try {
    return compiled(text) !== compiled(mutated);
  } catch {
    return false;
  }
}
