export { internalPrograms } from "./machine/adapt-script.ts";
export { identifyLndPort, isLndUrl, lndPorts, scriptMentionsLnd } from "./machine/lnd-addresses.ts";
export type { ProgramRun, ScriptTarget } from "./machine/machine.ts";
export { machineFiles } from "./machine/machine-files.ts";
export { VirtualTime } from "./machine/virtual-time.ts";
export { parseGrep } from "./programs/grep.ts";
export { parseLncli } from "./programs/lncli.ts";
export { lndClients } from "./programs/lnd-clients.ts";
export { parseDurationMs } from "./programs/parse-flags.ts";
export { programs } from "./programs/program-table.ts";
export { findUrl } from "./programs/web-request.ts";
export { inlineScript, innerCommand } from "./programs/wrappers.ts";
export { type ParsedCommand, readCommand } from "./read-command.ts";
export { RecordingNode } from "./recording-node.ts";
export { ScriptEvaluation, type ScriptEvaluationOptions } from "./script-evaluation.ts";
export {
  createSiblingLookup,
  type FindScript,
  readSiblingScript,
  withScriptFile,
} from "./script-file.ts";
export type { ProbeVerdict } from "./script-verdict.ts";
export { analyzeUses } from "./session/command-uses.ts";
export { findExternalVariables } from "./session/external-variables.ts";
export { LoopDetector } from "./session/loop-detector.ts";
export { RunnableScript } from "./session/runnable-script.ts";
export type { ScriptRun } from "./session/script-run.ts";
export { type StartupResult, startsDaemon } from "./session/startup-run.ts";
export { locateScript } from "./syntax/read-script.ts";
export { splitCommands } from "./syntax/split-commands.ts";
export { childCommands, walkCommands } from "./syntax/walk-commands.ts";
export { findTargetHost, isLocalHost } from "./target-host.ts";
export { type EvaluatedWait, evaluateWaits, proceedsInState } from "./waits/evaluate-waits.ts";
export { findWaits, maxWaits } from "./waits/find-waits.ts";
export { ScriptOutline } from "./waits/script-outline.ts";
export { ConcurrencyLimit } from "./worker/concurrency-limit.ts";
export { IsolatedScript } from "./worker/isolated-script.ts";
export { ScriptAbortedError } from "./worker/shell-worker.ts";
