import { ruleIdOf } from "@leaderlab/check-lint";
import { UsageError } from "@leaderlab/options";
import { quoteInput } from "@leaderlab/text";
import { choice, repeatedFlag } from "../command-line/flag.ts";
import { versionFlag } from "../lnd/version-flag.ts";

/** The roles that a probe can have. */
export const roles = ["readiness", "liveness", "startup", "waiter"] as const;

const contractHelp = "Which node should get traffic: serving (SERVER_ACTIVE)";
const leaderHelp = "leader (the elected node in any state, as in lnd's guide)";

/** The `--contract` flag of commands that work on proxies. */
export const contractFlag = choice({
  placeholder: "NAME",
  help: `${contractHelp} or ${leaderHelp}.`,
  names: ["serving", "leader"],
  initial: "serving",
});

/** The `--contract` flag of commands that work on probes, which also accepts `synced`. */
export const checkContractFlag = choice({
  placeholder: "NAME",
  help: `${contractHelp}, ${leaderHelp} or synced (serving and synced to the chain).`,
  names: ["serving", "leader", "synced"],
  initial: "serving",
});

/** The `--lnd-version` flag of commands that apply the rules. */
export const lndVersionFlag = versionFlag("lnd's version, unless its image names a known one");

/** The `--ignore` flag of commands that apply the rules. */
export const ignoreFlag = repeatedFlag({
  placeholder: "RULE",
  help: 'Silence a rule, such as TIME003. Repeatable. To silence one finding, put "# leaderlab-ignore RULE: reason" above its line.',
  read(text) {
    const rule = ruleIdOf(text);
    if (rule !== undefined) return rule;
    throw new UsageError(
      `--ignore takes one rule, such as TIME003, not ${quoteInput(text)}; leaderlab explain lists them`,
    );
  },
});

/** Creates the `--kind` flag of commands that read files. */
export const kindFlag = (kinds: readonly { readonly name: string }[]) => {
  const names = kinds.map(({ name }) => name);
  return choice({
    placeholder: "KIND",
    help: `The kind of FILE: ${names.join(", ")}. Default: detected.`,
    names,
  });
};

/** Throws a UsageError when standard input is named more than once. */
export function checkFiles(files: readonly string[]): void {
  if (files.filter((file) => file === "-").length > 1) {
    throw new UsageError("standard input (-) can be read only once");
  }
}
