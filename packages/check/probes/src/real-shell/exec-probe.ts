import { existsSync } from "node:fs";
import type { HeldNode, HeldPorts } from "@leaderlab/check-held-nodes";
import type { ProbeRun, Shell } from "@leaderlab/check-model";
import { ProbeError, type RunSettings } from "../common/run-settings.ts";
import { type ExecSandbox, machinePath } from "./exec-sandbox.ts";
import { rewriteTargets } from "./rewrite-targets.ts";
import { runCommand } from "./run-command.ts";
import { checkPrograms, localProgram, requireProgram } from "./tools.ts";

/** One way to run a command. */
export interface ExecVariant {
  /** The shell that stands in for `sh`. Undefined if the command does not call `sh`. */
  readonly shell?: Shell;
  /** The number of spaces after a colon in lncli's JSON output. */
  readonly spaces: 1 | 2;
}

export interface ExecRunOptions {
  readonly node: HeldNode;
  readonly ports: HeldPorts;
  readonly limitMs: number;
  readonly variant: ExecVariant;
  /** Whether the command may sleep and retry. If so, it is stopped after a few rounds. */
  readonly isLoop?: boolean;
}

const shellNames = /^(?:\/(?:usr\/)?bin\/)?(?:sh|ash)$/;
const callsLncli = /(?<![\w-])lncli(?![\w-])/;

/**
 * Lists the variants to run a command in: each shell if it calls `sh`, and lncli's one-space output
 * if it calls lncli. Throws a ProbeError if it cannot run on this machine.
 */
export function execVariants(
  command: readonly string[],
  shells: readonly Shell[],
  hasLncli: boolean,
): readonly ExecVariant[] {
  const [program = ""] = command;
  const usesLncli = command.some((word) => callsLncli.test(word));
  if (usesLncli && !hasLncli)
    throw new ProbeError("the probe calls lncli, but no lncli function was given");
  const isShell = shellNames.test(program);
  checkPrograms(isShell ? ["", ...command.slice(1)] : command, machinePath);
  if (!isShell) localProgram(program, machinePath);
  else if (command[1] !== undefined && !command[1].startsWith("-")) requireScript(command[1]);
  if (isShell) for (const shell of shells) requireProgram(shell, machinePath);
  const shellVariants: readonly ExecVariant[] = isShell
    ? shells.map((shell) => ({ shell, spaces: 2 }))
    : [{ spaces: 2 }];
  const [first] = shellVariants;
  return usesLncli && first ? [...shellVariants, { ...first, spaces: 1 }] : shellVariants;
}

/** Throws unless the script of `sh FILE` exists here. It is usually only in the image. */
function requireScript(path: string): void {
  if (existsSync(path)) return;
  throw new ProbeError(
    `the probe runs the script ${path}, which this machine does not have; it can be checked as a file`,
  );
}

/** Describes a variant, such as `dash` or `dash, lncli with one space`. */
export function describeVariant({ shell, spaces }: ExecVariant): string {
  return [shell, spaces === 1 ? "lncli with one space" : undefined]
    .filter((part) => part !== undefined)
    .join(", ");
}

/** Runs a command as the kubelet would inside the node's container: without a terminal, and with empty input. */
export async function runExec(
  sandbox: ExecSandbox,
  command: readonly string[],
  { node, ports, limitMs, variant, isLoop = false }: ExecRunOptions,
  {
    clock,
    ports: originalPorts = { rest: 8080, rpc: 10_009 },
    signal,
    cwd,
    env: containerEnv = new Map(),
  }: RunSettings,
): Promise<Omit<ProbeRun, "variant">> {
  const [program = "", ...args] = command.map((word) =>
    rewriteTargets(word, { node, ports, known: originalPorts }),
  );
  const { shell, spaces } = variant;
  const isBusybox = shell === "busybox";
  const launcher = isBusybox ? ["busybox", "ash"] : [shell ?? localProgram(program, machinePath)];
  const sandboxed = sandbox.enter({ node, ports, spaces, isBusybox, isLoop });
  try {
    const run = await runCommand({
      clock,
      argv: [launcher[0] ?? program, ...launcher.slice(1), ...args],
      cwd: cwd ?? sandboxed.cwd,
      // Our variables take precedence, since they point to the held node.
      env: { ...Object.fromEntries(containerEnv), ...sandboxed.env },
      limitMs,
      ...(signal !== undefined && { signal }),
    });
    return sandboxed.wasStillWaiting() ? { ...run, outcome: "timeout", exitCode: null } : run;
  } catch (error) {
    // `spawn` throws for a command that is too long for the system, or has a NUL byte.
    const { code = "" } = (error ?? {}) as NodeJS.ErrnoException;
    if (code !== "E2BIG" && code !== "ERR_INVALID_ARG_VALUE") throw error;
    throw new ProbeError(
      `this machine cannot start the command (${code}); check it without --shell and --run-anything`,
    );
  } finally {
    sandboxed.cleanUp();
  }
}
