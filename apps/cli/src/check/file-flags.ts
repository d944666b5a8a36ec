import { choice } from "../command-line/flag.ts";
import { UsageError } from "../command-line/usage-error.ts";

/** The roles that a probe can have. */
export const roles = ["readiness", "liveness", "startup", "waiter"] as const;

const contractHelp =
  "Which states get traffic: serving (SERVER_ACTIVE), or leader (every state of a node that leads, as in lnd's guide)";

/** The `--contract` flag of commands that work on proxies. */
export const contractFlag = choice({
  placeholder: "NAME",
  help: `${contractHelp}.`,
  names: ["serving", "leader"],
  initial: "serving",
});

/** The `--contract` flag of commands that work on probes, which also accepts `synced`. */
export const checkContractFlag = choice({
  placeholder: "NAME",
  help: `${contractHelp}; synced: serving, and also synced to its chain.`,
  names: ["serving", "leader", "synced"],
  initial: "serving",
});

/** Creates the `--kind` flag of commands that read files. */
export const kindFlag = (kinds: readonly { readonly name: string }[]) => {
  const names = kinds.map(({ name }) => name);
  return choice({
    placeholder: "KIND",
    help: `The kind of FILE: ${names.join(", ")}. Default: detected from the file.`,
    names,
  });
};

/** Throws a UsageError when standard input is named more than once. */
export function checkFiles(files: readonly string[]): void {
  if (files.filter((file) => file === "-").length > 1) {
    throw new UsageError("standard input (-) can be read only once");
  }
}
