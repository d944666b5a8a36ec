/**
 * The errors of go-flags about a command line or lnd.conf. Go's conversion errors are in
 * @leaderlab/golang. Each message was compared with lnd v0.20.1. The messages for
 * `--leader-elector`, `--leader-session-ttl`, unknown flags and lnd.conf were also compared with
 * master.
 */
export const flagTexts = {
  unknownFlag: (name: string) => `unknown flag \`${name}'`,
  expectedArgument: (label: string) => `expected argument for flag \`${label}'`,
  gotOption: (label: string, option: string) =>
    `expected argument for flag \`${label}', but got option \`${option}'`,
  gotDoubleDash: (label: string) =>
    `expected argument for flag \`${label}', but got double dash \`--'`,
  noArgumentForBool: (label: string) => `bool flag \`${label}' cannot have an argument`,
  invalidArgument: (label: string, type: string, reason: string) =>
    `invalid argument for flag \`${label}' (expected ${type}): ${reason}`,
  /** With a single choice the list is empty. This reproduces a bug in go-flags. */
  invalidChoice: (value: string, label: string, choices: readonly string[]) => {
    const last = choices.length > 1 ? ` or ${choices.at(-1)}` : "";
    const allowed = choices.slice(0, -1).join(", ") + last;
    return `Invalid value \`${value}' for option \`${label}'. Allowed values are: ${allowed}`;
  },

  // lnd.conf
  atLine: (path: string, line: number, text: string) => `${path}:${line}: ${text}`,
  unknownOption: (name: string) => `unknown option: ${name}`,
  unknownGroup: (title: string) => `could not find option group \`${title}'`,
  malformedSection: "malformed section header",
  emptySection: "empty section name",
  malformedKeyValue: (line: string) => `malformed key=value (${line})`,
} as const;
