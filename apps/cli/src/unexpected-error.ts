import { visibleText } from "@leaderlab/check/visible-text";
import { UsageError } from "./command-line/usage-error.ts";

/** The environment variable that enables stack traces. */
const stackVariable = "LEADERLAB_STACK";

/**
 * Formats an unhandled error as one line. Usage errors, refused folders and failed system calls are
 * printed as they are. Anything else is a bug in leaderlab and is marked as unexpected.
 */
export function describeUnexpected(
  command: string,
  error: unknown,
  env: Readonly<Record<string, string | undefined>>,
): string {
  const name = `leaderlab ${command}`.trim();
  if (env[stackVariable] && error instanceof Error) return `${name}: ${error.stack}\n`;
  const message = visibleText(error instanceof Error ? error.message : String(error));
  // The name is compared, because importing the class would load the simulated lnd for every command.
  const isExpected =
    error instanceof UsageError ||
    (error instanceof Error && ("syscall" in error || error.name === "ForeignFilesError"));
  return isExpected
    ? `${name}: ${message}\n`
    : `${name}: unexpected: ${message} (${stackVariable}=1 prints a stack trace)\n`;
}
