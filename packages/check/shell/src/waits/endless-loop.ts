import { literalText, type ShellCommand } from "@leaderlab/check-model";
import { commandName, type ScriptOutline } from "./script-outline.ts";

type Loop = Extract<ShellCommand, { kind: "loop" }>;

const alwaysTrue = /^(?:(?:\/bin\/)?true|:|sleep \S+|\[+ (?:1|true) \]+)$/;
/** Captures the path in a condition such as `[ ! -f /tmp/stop ]`. */
const stopFileTest = /^[![ ]+-[ef] (\S*(?:stop|shutdown|terminat)\S*) \]+$/i;
/** Captures the variable in a condition such as `$running` or `[ "$running" = 1 ]`. */
const flagTest = /^(?:\[+ (?:-[nz] )?)?"?\$\{?(\w+)[^\s$]*(?: \S+ [\w"']+)?(?: \]+)?$/;

/** Returns whether a loop is meant to run until its process is stopped or fails. */
export function isEndless(loop: ShellCommand, outline: ScriptOutline): boolean {
  return (
    loop.kind === "loop" && isTrueUntilStopped(loop, outline) && !canExitNormally(loop, outline)
  );
}

function isTrueUntilStopped(loop: Loop, outline: ScriptOutline): boolean {
  const condition = outline.source(loop.condition).trim();
  if (loop.isUntil && condition === "false") return true;
  if (alwaysTrue.test(condition)) return true;
  const body = outline.sourceWithCallees(loop.body.items);
  const stopFile = stopFileTest.exec(condition)?.[1];
  if (stopFile !== undefined) return !body.includes(stopFile);
  const flag = flagTest.exec(condition)?.[1];
  // If the body uses the flag's name without `$`, it may assign it.
  if (flag === undefined || new RegExp(`(?<![$\\{])\\b${flag}\\b`).test(body)) return false;
  const traps = outline.simpleCommands.filter((command) => commandName(command) === "trap");
  return outline.sourceWithCallees(traps).includes(`${flag}=`);
}

function canExitNormally(loop: Loop, outline: ScriptOutline): boolean {
  return outline.simpleCommandsWithCallees([loop]).some((command) => {
    const ancestors = outline.ancestors(command);
    const argument = literalText(command.words[1]);
    switch (commandName(command)) {
      case "break": {
        const innermost = ancestors.find(({ kind }) => kind === "loop" || kind === "for");
        return innermost === undefined || innermost === loop || command.words.length > 1;
      }
      case "return":
        return ancestors.includes(loop);
      case "exit":
        return !/^[1-9]/.test(argument ?? "");
      case "exec":
        return true;
      default:
        return false;
    }
  });
}
