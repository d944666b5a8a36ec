import { choice } from "../command-line/flag.ts";
import { UsageError } from "../command-line/usage-error.ts";

/** What the result of a probe can decide. */
export const roles = ["readiness", "liveness", "startup", "waiter"] as const;

const contractHelp =
  "Which states get traffic: serving (SERVER_ACTIVE), or leader (every state of a node that leads, as in lnd's guide)";

/** `--contract` of the commands that judge or check proxies. */
export const contractFlag = choice({
  placeholder: "NAME",
  help: `${contractHelp}.`,
  names: ["serving", "leader"],
  initial: "serving",
});

/** The same for commands that judge probes. */
export const checkContractFlag = choice({
  placeholder: "NAME",
  help: `${contractHelp}; synced: serving, and also synced to its chain.`,
  names: ["serving", "leader", "synced"],
  initial: "serving",
});

/** `--kind` of the commands that read files. */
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
