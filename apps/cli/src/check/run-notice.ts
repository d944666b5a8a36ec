import { logLines } from "@leaderlab/check-report";

/** The maximum number of lines that are shown for one command. */
const maxLines = 20;

/**
 * Formats the commands that `check` is about to run on this machine, so that the user can review
 * them.
 */
export function formatRunNotice(commands: readonly string[]): string {
  const lines = commands.flatMap((text) => {
    const [first = "", ...rest] = logLines(text.trimEnd());
    const omitted = rest.length - maxLines;
    return [
      `  ${first}`,
      ...rest.slice(0, maxLines).map((line) => `    ${line}`),
      ...(omitted > 0 ? [`    … and ${omitted} more lines`] : []),
    ];
  });
  return `About to run on this machine (--lint-only runs nothing):\n${lines.join("\n")}\n\n`;
}
