import { basename } from "node:path";
import { decodeText } from "@leaderlab/files";
import { InputError } from "@leaderlab/options";
import type { RacedProgram, Template } from "@leaderlab/race/run";
import { readInputFile } from "../files/read-file.ts";

const maxTemplateBytes = 1024 * 1024;

/** Reads the files of `--template`. Throws an InputError if one is unreadable, or if the program would never see it. */
export function readTemplates(
  paths: readonly string[],
  program: RacedProgram,
): readonly Template[] {
  const templates = paths.map((path) => ({ path, text: readText(path) }));
  const words = [...program.command, ...Object.values(program.env ?? {})];
  const texts = [...words, ...templates.map(({ text }) => text)];
  const receivesFolder = words.some((word) => word.includes("{folder}"));
  const isMentioned = (placeholder: string) => texts.some((text) => text.includes(placeholder));
  const isUsed = (path: string, index: number) => {
    const isArgument = words.some((word) => word.replace(/^-[\w-]+=/, "") === path);
    if (isArgument || receivesFolder || isMentioned(`{folder}/${basename(path)}`)) return true;
    // `{template}` stands for the first template only.
    return index === 0 && isMentioned("{template}");
  };
  const unused = paths.find((path, index) => !isUsed(path, index));
  if (unused === undefined) return templates;
  throw new InputError(
    `--template: the program is never given ${unused}. Put ${unused} or {folder}/${basename(unused)} in its arguments or in --env.`,
  );
}

function readText(path: string): string {
  let text: string;
  try {
    text = decodeText(readInputFile(path, maxTemplateBytes));
  } catch (error) {
    throw new InputError(`--template: ${(error as Error).message}`);
  }
  if (/[\0\ufffd]/.test(text))
    throw new InputError(`--template: ${path} is not UTF-8 text. Save it as UTF-8.`);
  return text;
}
