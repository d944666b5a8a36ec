import { quoteForShell } from "./quote-for-shell.ts";

/** How printed commands run leaderlab. A project's own installation is not on the PATH. */
export const program = "npx --no leaderlab";

/** Formats a leaderlab command with these arguments, so that it can be pasted into a shell. */
export function formatCommand(args: readonly string[]): string {
  return [program, ...args.map(quoteForShell)].join(" ");
}
