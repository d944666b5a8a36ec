import { rmSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { RaceError } from "../model/race-error.ts";
import { expandPlaceholders, type PlaceholderValues } from "./placeholders.ts";

/** The program under test. */
export interface RacedProgram {
  /** The program and its arguments, which can contain `placeholders`. */
  readonly command: readonly string[];
  /** Extra environment variables, which can contain the same placeholders. */
  readonly env?: Readonly<Record<string, string>>;
  /** Config files that are rendered for each copy. */
  readonly templates?: readonly Template[] | undefined;
}

/** A config file with placeholders. */
export interface Template {
  /**
   * The rendered file has this path's base name, and is in the copy's `{folder}`. An argument or variable that equals
   * the path is replaced with the rendered file's, as is `{template}` for the first template.
   */
  readonly path: string;
  readonly text: string;
}

/** Returns everything in a program that can contain placeholders. */
export function listTexts({ command, env = {}, templates = [] }: RacedProgram): readonly string[] {
  return [...command, ...Object.values(env), ...templates.map(({ text }) => text)];
}

/** Throws a RaceError if the program's placeholders or templates cannot work. */
export function checkProgram(program: RacedProgram, backend: string | undefined): void {
  const { templates = [] } = program;
  const texts = listTexts(program);
  const misplaced = backend === undefined ? /\{backend(-host|-port)?\}/ : /\{etcd(-host|-port)?\}/;
  // A shell's ${backend} is not a placeholder that was meant for the race.
  const [placeholder] = texts.flatMap(
    (text) => misplaced.exec(text.replaceAll("${", ""))?.[0] ?? [],
  );
  if (placeholder !== undefined) {
    throw new RaceError(
      backend === undefined
        ? `${placeholder} needs the address of your server. Pass --backend HOST:PORT, or use {etcd}.`
        : `${placeholder} has no value in a race with a backend. Use {backend} instead.`,
    );
  }
  const names = templates.map(({ path }) => basename(path));
  const repeated = names.find((name, index) => names.indexOf(name) !== index);
  if (repeated !== undefined)
    throw new RaceError(`two templates are named ${repeated}. Rename one of them.`);
}

/** Writes a copy's rendered templates into its folder, and returns its command and its extra variables. */
export function renderProgram(
  { command, env = {}, templates = [] }: RacedProgram,
  copyValues: PlaceholderValues,
  folder: string,
): { readonly command: readonly string[]; readonly env: Readonly<Record<string, string>> } {
  const paths = new Map(templates.map(({ path }) => [path, join(folder, basename(path))]));
  const [firstPath] = paths.values();
  const values =
    firstPath === undefined ? copyValues : new Map(copyValues).set("template", firstPath);
  for (const { path, text } of templates) {
    const target = join(folder, basename(path));
    rmSync(target, { force: true });
    // Config files often hold passwords.
    writeFileSync(target, expandPlaceholders(text, values), { mode: 0o600 });
  }
  const expand = (text: string) => {
    const [, flag = "", value = ""] = /^(-[\w-]+=)?(.*)$/s.exec(text) ?? [];
    const path = paths.get(value);
    return path === undefined ? expandPlaceholders(text, values) : flag + path;
  };
  return {
    command: command.map(expand),
    env: Object.fromEntries(Object.entries(env).map(([name, text]) => [name, expand(text)])),
  };
}
