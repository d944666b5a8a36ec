import {
  createSiblingLister,
  createSiblingReader,
  describeEmptyInput,
} from "@leaderlab/check/check";
import {
  type Finding,
  type FixedFile,
  isBlank,
  type Notice,
  proposeFixes,
  SourceError,
  type SourceText,
  visibleText,
} from "@leaderlab/check/lint";
import { replaceFile } from "@leaderlab/files";
import { readSource } from "../check/read-source.ts";
import type { ExitStatus, Terminal } from "../terminal/terminal.ts";
import type { FixOptions } from "./fix-options.ts";

/** The result for one file. `empty` means that no rule applies to the file. */
type FixOutcome = "clean" | "findings-left" | "inconclusive" | "empty";

const exitCodes = { clean: 0, "findings-left": 1, inconclusive: 2 } as const;

/**
 * Fixes each file. Prints the patch to standard output, and a summary of the fixed and remaining
 * findings to standard error.
 */
export async function fixFiles(options: FixOptions, terminal: Terminal): Promise<ExitStatus> {
  const codes: number[] = [];
  for (const file of options.files) {
    const outcome = await fixPath(file, options, terminal);
    if (outcome !== "empty") codes.push(exitCodes[outcome]);
  }
  // As in `check`, a file with nothing to check affects the exit code only if every file is
  // `empty`.
  return { code: codes.length === 0 ? exitCodes.inconclusive : Math.max(...codes) };
}

async function fixPath(file: string, options: FixOptions, terminal: Terminal): Promise<FixOutcome> {
  const reportError = (message: string) => {
    terminal.err(`leaderlab fix: ${visibleText(message)}\n`);
    return "inconclusive" as const;
  };
  let source: SourceText;
  try {
    source = await readSource(file, terminal);
  } catch (error) {
    return reportError((error as Error).message);
  }
  if (isBlank(source.text)) return reportError(describeEmptyInput(file));
  if (source.isUtf16 === true) return reportError(`${file} is UTF-16: save it as UTF-8 first`);
  let fixed: FixedFile;
  try {
    fixed = await proposeFixes(source, {
      ...options.settings,
      readFile: createSiblingReader(file),
      listFiles: createSiblingLister(file),
    });
  } catch (error) {
    if (!(error instanceof SourceError)) throw error;
    const { position } = error;
    return reportError(
      position === undefined
        ? error.message
        : `${position.file}:${position.line}:${position.column}: ${error.message}`,
    );
  }
  terminal.out(fixed.diff);
  if (options.shouldWrite && fixed.text !== source.text) {
    try {
      replaceFile(file, fixed.text);
    } catch (error) {
      return reportError((error as Error).message);
    }
  }
  if (fixed.isDiffRedacted === true && !options.shouldWrite) {
    terminal.err("leaderlab fix: the patch has secrets masked and will not apply; use --write\n");
  }
  return printSummary(file, fixed, terminal);
}

function printSummary(file: string, fixed: FixedFile, terminal: Terminal): FixOutcome {
  const { mended, unmended, unexplained = [], unjudged = [], evidence } = fixed;
  const print = (label: string, ...lines: readonly string[]) =>
    terminal.err(`${label.padEnd(8)} ${lines.map(visibleText).join("\n         ")}\n`);
  for (const finding of mended) print("fixed", formatFinding(file, finding));
  for (const { finding, reason } of unmended) {
    print("left", formatFinding(file, finding), `${reason}. ${finding.advice}`);
  }
  for (const failure of unexplained) {
    print("left", `${file}  ${failure}`, "No rule explains this. Run leaderlab check for details.");
  }
  for (const part of unjudged)
    print("not judged", `${formatLocation(file, part)}  ${part.message}`);
  const { linted = 0, states = 0 } = evidence ?? {};
  const hasFindings = unmended.length + unexplained.length > 0;
  if (fixed.isEmpty === true && !hasFindings && file !== "-") return "empty";
  if (unjudged.length > 0 && !hasFindings) return "inconclusive";
  if (hasFindings) return "findings-left";
  if (mended.length === 0) {
    terminal.err(
      `${visibleText(file)}: nothing to fix (linted: ${linted}, states run: ${states})\n`,
    );
  }
  return "clean";
}

function formatFinding(file: string, finding: Finding): string {
  return `${formatLocation(file, finding)}  ${finding.rule}  ${finding.message}`;
}

function formatLocation(file: string, { position }: Notice): string {
  return position === undefined ? file : `${file}:${position.line}:${position.column}`;
}
