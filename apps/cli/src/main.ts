import { reportError } from "./report-error.ts";
import { parseInvocation, runCommand } from "./run-command.ts";
import { createMaskingTerminal } from "./terminal/masking-terminal.ts";
import { createProcessTerminal } from "./terminal/process-terminal.ts";

const argv = process.argv.slice(2);
const invocation = parseInvocation(argv);
const { failureCode } = invocation;
const terminal = createProcessTerminal();
const errorTerminal = createMaskingTerminal(terminal, argv);

/** An unhandled rejection is a bug in leaderlab, but it should not stop a running server. */
process.on("unhandledRejection", (error) => {
  reportError(error, { ...invocation, isJson: false }, errorTerminal);
});
process.on("uncaughtException", (error) => {
  terminal.finish(reportError(error, invocation, errorTerminal), failureCode);
});

runCommand(argv, terminal).then((exitStatus) => terminal.finish(exitStatus, failureCode));
