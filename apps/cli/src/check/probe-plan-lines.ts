import { logLines } from "@leaderlab/check/check";

/** More lines of one command than this are not shown. */
const maxLines = 20;

/** Lists what `check` is about to run, each command with all of its lines, so that users can stop it. */
export function probePlanLines(what: readonly string[]): string {
  const lines = what.flatMap((text) => {
    const [first = "", ...rest] = logLines(text.trimEnd());
    const left = rest.length - maxLines;
    return [
      `  ${first}`,
      ...rest.slice(0, maxLines).map((line) => `    ${line}`),
      ...(left > 0 ? [`    … and ${left} more lines`] : []),
    ];
  });
  return `About to run on this machine, in a temporary folder (--lint-only runs nothing):\n${lines.join("\n")}\n\n`;
}
