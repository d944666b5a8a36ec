import { getFailureCode, runCommand } from "./run-command.ts";
import { createProcessTerminal } from "./terminal/process-terminal.ts";
import { describeUnexpected } from "./unexpected-error.ts";

const argv = process.argv.slice(2);
const [name = ""] = argv;
const terminal = createProcessTerminal();
const report = (error: unknown) => terminal.err(describeUnexpected(name, error, terminal.env));
const failureCode = getFailureCode(name);

/** An unhandled rejection is a bug in leaderlab, but it should not stop a running server. */
process.on("unhandledRejection", report);
process.on("uncaughtException", (error) => {
  report(error);
  terminal.finish({ code: failureCode }, failureCode);
});

runCommand(argv, terminal).then((exitStatus) => terminal.finish(exitStatus, failureCode));
