import { fileKinds } from "@leaderlab/check-formats";
import type { LintFileSettings } from "@leaderlab/check-lint";
import { UsageError } from "@leaderlab/options";
import {
  checkContractFlag,
  checkFiles,
  ignoreFlag,
  kindFlag,
  lndVersionFlag,
  roles,
} from "../check/file-flags.ts";
import type { CommandLine } from "../command-line/command-line.ts";
import { choice, toggle } from "../command-line/flag.ts";

/** The options of `leaderlab fix`. */
export interface FixOptions {
  /** File paths, or `-` for standard input. */
  readonly files: readonly string[];
  /** Whether to modify the files as well as print the diff. */
  readonly shouldWrite: boolean;
  readonly settings: LintFileSettings;
  readonly isJson: boolean;
}

const shells = ["dash", "bash", "busybox"] as const;

const flags = {
  write: toggle("Apply the patch, unless the installed proxy refuses the result."),
  contract: checkContractFlag,
  ignore: ignoreFlag,
  kind: kindFlag(fileKinds),
  "lnd-version": lndVersionFlag,
  shell: choice({
    placeholder: "SHELL",
    help: `The probes' /bin/sh: ${shells.join(", ")}. Default: unknown, treated like dash.`,
    names: shells,
  }),
  role: choice({
    placeholder: "ROLE",
    help: `A script's role: ${roles.join(", ")}.`,
    names: roles,
  }),
  json: toggle("Prints one JSON object, with each file's patch and findings."),
};

/** The command line of `leaderlab fix`. */
export const fixCommandLine: CommandLine<typeof flags, FixOptions> = {
  name: "fix",
  forms: ["[flags] FILE ..."],
  about:
    "Fixes what the rules find in a Kubernetes manifest, compose file, script or proxy configuration, and prints a patch that changes nothing else. For patch -p0 or git apply -p0, FILE must be a relative path within the current folder. Nothing runs on this machine, except for the proxy's configuration test with --write. Unfixable findings are listed with the reason. Use - for standard input.",
  flags,
  examples: ["deploy/lnd.yaml | patch -p0", "--write probe.sh"],
  notes:
    "Exit code 0: no findings remain; 1: some findings remain; 2: a file cannot be read, judged or written.",
  allowPositionals: true,
  read({ write, contract, ignore, kind, shell, role, json, "lnd-version": release }, files) {
    if (files.length === 0) throw new UsageError("expected a FILE");
    if (write && files.includes("-")) {
      throw new UsageError("--write needs a file to write to, not standard input (-)");
    }
    checkFiles(files);
    const settings = {
      contract,
      isContractRequired: contract !== "serving",
      ...(ignore.length > 0 && { ignore }),
      ...(kind !== undefined && { kind }),
      ...(shell !== undefined && { shell }),
      ...(role !== undefined && { role }),
      ...(release !== undefined && { lndVersion: release.version }),
    };
    return { files, shouldWrite: write, settings, isJson: json };
  },
};
