import { hasSecret } from "@leaderlab/text";

/** Stands for input that lnd would print, but that may contain a password. pgx uses the same text. */
export const hiddenInput = "xxxxx";

/** Returns input as lnd prints it, unless it may contain a password. */
export const showInput = (text: string) => (hasSecret(text) ? hiddenInput : text);

/** Like `showInput`, for `--name=value`. All of lnd's flags that take a password have `pass` in their name. */
const showOption = (option: string) => (option.includes("pass") ? hiddenInput : showInput(option));

/**
 * The errors of go-flags about a command line or lnd.conf. Go's conversion errors are in
 * @leaderlab/golang. Each message was compared with lnd v0.20.1. The messages for
 * `--leader-elector`, `--leader-session-ttl`, unknown flags and lnd.conf were also compared with
 * master.
 */
export const flagTexts = {
  unknownFlag: (name: string) => `unknown flag \`${showInput(name)}'`,
  expectedArgument: (label: string) => `expected argument for flag \`${label}'`,
  gotOption: (label: string, option: string) =>
    `expected argument for flag \`${label}', but got option \`${showOption(option)}'`,
  gotDoubleDash: (label: string) =>
    `expected argument for flag \`${label}', but got double dash \`--'`,
  noArgumentForBool: (label: string) => `bool flag \`${label}' cannot have an argument`,
  invalidArgument: (label: string, type: string, reason: string) =>
    `invalid argument for flag \`${label}' (expected ${type}): ${reason}`,
  /** With a single choice the list is empty. This reproduces a bug in go-flags. */
  invalidChoice: (value: string, label: string, choices: readonly string[]) => {
    const last = choices.length > 1 ? ` or ${choices.at(-1)}` : "";
    const allowed = choices.slice(0, -1).join(", ") + last;
    return `Invalid value \`${showInput(value)}' for option \`${label}'. Allowed values are: ${allowed}`;
  },

  // lnd.conf
  atLine: (path: string, line: number, text: string) => `${path}:${line}: ${text}`,
  unknownOption: (name: string) => `unknown option: ${showInput(name)}`,
  unknownGroup: (title: string) => `could not find option group \`${title}'`,
  malformedSection: "malformed section header",
  emptySection: "empty section name",
  malformedKeyValue: (line: string) => `malformed key=value (${line})`,
} as const;
