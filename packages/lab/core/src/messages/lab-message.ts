/** Names an option of a lab, or one value of it, as the user of a front end writes it. */
export type Spelling = (
  option: string,
  value?: string | number | boolean | readonly string[],
) => string;

/** A message for the user. One that names options is a function, so that each front end spells them. */
export type LabMessage = string | ((spell: Spelling) => string);

export function formatMessage(message: LabMessage, spell: Spelling): string {
  return typeof message === "string" ? message : message(spell);
}

/** Spells an option for a program, such as `nodes: 2`. */
export const spellOption: Spelling = (option, value) =>
  `\`${option}${value === undefined ? "" : `: ${JSON.stringify(value).replaceAll('","', '", "')}`}\``;

/** Spells an option as a flag of `leaderlab up`, such as `--nodes 2` or `--no-web`. */
export const spellFlag: Spelling = (option, value = true) => {
  const flag = toFlagName(option);
  if (typeof value === "boolean") return value ? `--${flag}` : `--no-${flag}`;
  return `--${flag} ${value}`;
};

/** Spells an option for the web UI, which has a button for `force`. The rest are flags of `up`. */
export const spellControl: Spelling = (option, value) =>
  option === "force" ? "the channel’s “Force close” button" : spellFlag(option, value);

const singularNames: Readonly<Record<string, string>> = {
  channels: "channel",
  lndFlags: "lndFlag",
};

/** Returns an option's flag without the dashes, such as `rpc-port` for `rpcPort`. */
export function toFlagName(option: string): string {
  return (singularNames[option] ?? option).replace(
    /[A-Z]/g,
    (letter) => `-${letter.toLowerCase()}`,
  );
}
