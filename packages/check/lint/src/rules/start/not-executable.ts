import {
  baseName,
  findShellCall,
  formatCommandSubject,
  type ProvidedFile,
  startsWithUnknownValue,
} from "@leaderlab/check-model";
import { innerCommand } from "@leaderlab/check-shell";
import type { CheckRule } from "../rule.ts";

/** START009: the files of a ConfigMap or Secret are not executable by default. */
export const notExecutable: CheckRule = {
  id: "START009",
  family: "start",
  impact: { consequence: "no-recovery" },
  title: "a mounted script that is not executable",
  reason:
    'Kubernetes mounts the files of a ConfigMap or Secret with mode 0644, unless the volume sets defaultMode. Running such a file fails with "permission denied", even as root: a probe never passes, and a container never starts.',
  advice:
    "Set defaultMode: 0755 on the volume and start the script with a #! line, or pass it to its shell as an argument.",
  example: {
    wrong: "volumes: [{name: probes, configMap: {name: probes}}]",
    right: "volumes: [{name: probes, configMap: {name: probes, defaultMode: 0755}}]",
  },
  survivalDetail: "a script of its pods cannot be executed",
  check: {
    *deployment({ deployment: { infrastructure, kubernetes } }) {
      const owners = new Set(kubernetes?.workloads.map(({ name }) => name));
      for (const { subject, owner, locate, commands = [] } of infrastructure?.programs ?? []) {
        if (!owners.has(owner)) continue;
        for (const { field, argv, position } of commands) {
          const path = findProgram(argv);
          const file = locate(path);
          const problem =
            file?.kind === "provided" ? explainFailure(file, path === argv[0]) : undefined;
          if (problem === undefined) continue;
          const hasFallback = argv.some((word) => word.includes("||"));
          yield {
            about: { name: formatCommandSubject(subject, field) },
            position,
            message: `it runs ${path}, which ${problem}`,
            impact: {
              // The kubelet ignores a failed preStop hook.
              consequence: field === "preStop" ? "delay" : "no-recovery",
              uncertainty: hasFallback
                ? { condition: "the command after || cannot replace it" }
                : undefined,
            },
          };
        }
      }
    },
  },
};

/**
 * Returns why a mounted file cannot be executed. `isDirect` is true if the container runtime starts
 * it. Only then does it need a `#!` line, because a shell interprets a file without one.
 */
function explainFailure(
  { source, mode, text }: ProvidedFile,
  isDirect: boolean,
): string | undefined {
  if (mode === undefined) return undefined;
  if (mode > 0o777)
    return `has the mode ${mode}: without a leading zero that is decimal, and Kubernetes refuses it`;
  if ((mode & 0o111) === 0)
    return `${source} supplies with mode 0${mode.toString(8)}: permission denied`;
  // Binary data is represented by a placeholder and needs no interpreter.
  const lacksInterpreter =
    text !== undefined && !text.startsWith("#!") && !startsWithUnknownValue(text);
  return isDirect && lacksInterpreter
    ? "does not start with a #! line: exec format error"
    : undefined;
}

/** Matches the `set` commands and the assignments at the start of a script. */
const preamble = /^(?:\s|set [^;&\n]*[;&\n]+|\w+=[\w./:-]*[\s;])*/;

/** Returns the first program that a command runs, looking through `sh -c` and wrappers such as `timeout`. */
function findProgram(argv: readonly string[]): string {
  const shell = findShellCall(argv);
  const words =
    shell === undefined
      ? argv
      : `${argv[shell.index]}`
          .replace(preamble, "")
          .replace(/["']/g, "")
          .split(/[\s;&|<>]+/);
  const [program = "", ...args] = words;
  const inner = program === "exec" ? args : innerCommand(baseName(program), args);
  return inner === undefined ? program : findProgram(inner.map(String));
}
