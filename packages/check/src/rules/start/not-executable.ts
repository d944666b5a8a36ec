import { innerCommand } from "../../harness/scripts/programs/wrappers.ts";
import { shellOf } from "../../model/deployment/read-probe.ts";
import { baseName } from "../../model/route/file-mount.ts";
import type { CheckRule } from "../rule.ts";

/** START009: the files of a ConfigMap or Secret are not executable by default. */
export const notExecutable: CheckRule = {
  id: "START009",
  family: "start",
  severity: "error",
  title: "a mounted script that is not executable",
  reason:
    'Kubernetes mounts the files of a ConfigMap or Secret with mode 0644, unless the volume sets defaultMode. Running such a file fails with "permission denied", even as root: a probe never passes, and a container never starts.',
  advice: "Set defaultMode: 0755 on the volume, or pass the script to its shell as an argument.",
  example: {
    wrong: "volumes: [{name: probes, configMap: {name: probes}}]",
    right: "volumes: [{name: probes, configMap: {name: probes, defaultMode: 0755}}]",
  },
  consequence: "a script of its pods cannot be executed",
  check: {
    *deployment({ deployment: { surroundings, kubernetes } }) {
      const owners = new Set(kubernetes?.workloads.map(({ name }) => name));
      for (const { subject, owner, locate, commands = [] } of surroundings?.programs ?? []) {
        if (!owners.has(owner)) continue;
        for (const { field, argv, position } of commands) {
          const path = findProgram(argv);
          const file = locate(path);
          if (file?.kind !== "provided" || file.mode === undefined || file.mode & executeBits)
            continue;
          yield {
            about: { name: `${subject}, ${field}` },
            position,
            message: `it runs ${path}, which ${file.source} supplies with mode 0${file.mode.toString(8)}: permission denied`,
            // The kubelet stops a container even if this hook fails.
            severity: field === "preStop" ? "warning" : "error",
          };
        }
      }
    },
  },
};

const executeBits = 0o111;

/** Returns the first program that a command runs, looking through `sh -c` and wrappers such as `timeout`. */
function findProgram(argv: readonly string[]): string {
  const shell = shellOf(argv);
  const words = shell === undefined ? argv : `${argv[shell.index]}`.trim().split(/[\s;&|]+/);
  const [program = "", ...args] = words;
  const inner = program === "exec" ? args : innerCommand(baseName(program), args);
  return inner === undefined ? program : findProgram(inner.map(String));
}
