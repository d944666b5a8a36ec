import type { ProbeResults } from "@leaderlab/check-facts";
import {
  getExpectedResults,
  literalText,
  type Notice,
  type SimpleCommand,
  type Unjudged,
} from "@leaderlab/check-model";
import { internalPrograms, maxWaits, proceedsInState } from "@leaderlab/check-shell";
import { lndStates } from "@leaderlab/lnd-timing";
import { explainsRun, type Violation } from "../rules/rule.ts";

/** Explains why a probe, or one of its waits, has no verdict. `violations` are those about this part. */
export function explainUnjudged(
  part: ProbeResults,
  violations: readonly Violation[],
): Unjudged | undefined {
  if (!part.isAboutLnd) return undefined;
  if (part.otherProgramPort !== undefined) return explainOtherProgram(part);
  if (part.isUnreachedWait) return explainUnknown(part);
  // An error decides the verdict. A warning must not hide that the result is unknown.
  if (violations.some(explainsRun)) return undefined;
  if (part.syntaxError === undefined) return isUnknown(part) ? explainUnknown(part) : undefined;
  const { message, position } = part.syntaxError;
  const subject = part.parsed.probe.name;
  const reason = `${subject}: the script is not understood (${message}); check the command that queries lnd with --command`;
  return { subject, message: reason, position };
}

function explainOtherProgram({ parsed, otherProgramPort, position }: ProbeResults): Unjudged {
  const subject = parsed.probe.name;
  const message = `${subject}: port ${otherProgramPort} seems to belong to another program than lnd, such as a health sidecar, which check did not run; check the command with which that program queries lnd with --command, or test the running cluster with leaderlab drill`;
  return { subject, message, ...(position && { position }) };
}

function isUnknown(results: ProbeResults): boolean {
  const { parsed, role, script, settings } = results;
  if (script === undefined) return false;
  const proceedsIn = (state: (typeof lndStates)[number]) =>
    proceedsInState(script, state) || proceedsInState(script, state, 1);
  if (results.wait !== undefined && !lndStates.some(proceedsIn)) return true;
  if (results.startsLnd) return false;
  // A daemon that keeps unlocking the wallet never exits, so it has no result.
  if (results.unlocksWallet && script.isDaemon && script.unknown.size === 0) return false;
  // A container that only records the state, such as a metrics exporter, has no result either.
  const hasCondition = /\b(?:if|case|grep|test|until|kubectl)\b|\[ |&&/.test(script.text);
  if (role === "waiter" && parsed.env !== undefined && !hasCondition && results.isWatcher)
    return false;
  // For a waiter or a hook, only the result on a standby matters.
  if (role === "waiter" || parsed.isHook === true)
    return results.verdict("WAITING_TO_START") === "unknown";
  return getExpectedResults(role, settings.contract).some(
    ({ state, expected }) => expected !== "either" && results.verdict(state) === "unknown",
  );
}

function explainUnknown({ parsed, script, wait, callsUnknownProgram }: ProbeResults): Unjudged {
  const { name, role } = parsed.probe;
  const unknown = [...(script?.unknown ?? [])];
  // grep's result is only unknown because its input is.
  const [program = script?.unknownFiles[0], command] =
    unknown.find(([item]) => !/^[ef]?grep$/.test(item)) ?? unknown[0] ?? [];
  let cause = "its result in lnd's states is unknown";
  if (wait?.isOverLimit)
    cause = `this wait was not run, because only the last ${maxWaits} loops of a script are`;
  else if (script?.abortReason !== undefined)
    cause = `the script was stopped because ${script.abortReason}`;
  else if (program !== undefined)
    cause = `its result depends on ${findProgramPath(program, command)}, which is not known here`;
  else if (wait !== undefined)
    cause = `run by itself, this wait ${script?.queriedLnd ? "succeeds in none of lnd's states" : "does not reach lnd"}`;
  // Only probes are designed to run repeatedly, so only they are safe to run on the user's machine.
  let advice = "check the command that queries lnd with --command";
  const isProbe = role !== "waiter" && parsed.isRoleGuessed !== true;
  if (callsUnknownProgram && isProbe && script?.abortReason === undefined)
    advice = "check --run-anything runs it on this machine";
  const reason = `${cause}; ${advice}`;
  const position =
    (command && parsed.script?.text.position(command.range)) ?? parsed.probe.position;
  return { subject: name, message: `${name}: ${reason}`, ...(position && { position }) };
}

function findProgramPath(program: string, command: SimpleCommand | undefined): string {
  if (program === internalPrograms.connect) return "a connection through /dev/tcp";
  const words = (command?.words ?? []).map((word) => literalText(word) ?? "");
  return words.find((word) => word.endsWith(`/${program}`)) ?? program;
}

/** Returns a notice with the line at which a script fails before it reaches its lncli call. */
export function explainEarlyEnd({ script, parsed }: ProbeResults): readonly Notice[] {
  const run = script?.getRun("SERVER_ACTIVE");
  const last = [...(run?.commands ?? [])].at(-1);
  if (script === undefined || script.queriedLnd || !/\blncli\b/.test(script.text)) return [];
  if (last === undefined || run?.exitCode === 0) return [];
  const position = parsed.script?.text.position(last.range);
  return position === undefined
    ? []
    : [{ message: "the script stops here, before it queries lnd", position }];
}
