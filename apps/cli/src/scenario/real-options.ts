import { existsSync } from "node:fs";
import type { ProgramCommands } from "@leaderlab/experiments/real";
import { UsageError } from "@leaderlab/options";
import { anyString, type FlagValues, flag, toggle } from "../command-line/flag.ts";

/** The options of `scenario run --real`. */
export interface RealOptions {
  readonly programs: ProgramCommands;
  /** The folder for the programs' logs. Undefined if they are not kept. */
  readonly logsFolder: string | undefined;
}

/** The flags of a run on real programs, except `--etcd`, which other runs have too. */
export const realFlags = {
  real: toggle(
    "Use real lnd, etcd and Postgres: on regtest and loopback, in a temporary folder, in real time.",
  ),
  lnd: flag({
    placeholder: "COMMAND",
    help: 'With --real: lnd\'s path, or a command such as "leaderlab lnd". Default: lnd in $LEADERLAB_REAL, or else on PATH.',
    read: splitCommand,
  }),
  postgres: flag({
    placeholder: "COMMAND",
    help: "With --real: the postgres server, beside initdb and psql. Default: postgres on PATH, or the newest installed.",
    read: splitCommand,
  }),
  logs: flag({
    placeholder: "FOLDER",
    help: "With --real: save each program's output here, such as lnd-1.log.",
    read: anyString,
  }),
};

/** Returns undefined without `--real`. Throws a UsageError for a flag that needs it. */
export function readRealOptions(
  values: FlagValues<typeof realFlags> & { readonly etcd: readonly string[] },
): RealOptions | undefined {
  const { real, lnd, postgres, logs } = values;
  if (!real) {
    const stray = Object.entries({ lnd, postgres, logs }).find(([, value]) => value !== undefined);
    if (stray !== undefined) throw new UsageError(`--${stray[0]} requires --real`);
    return undefined;
  }
  const etcdText = values.etcd.at(-1);
  if (etcdText !== undefined && /^\w+:\/\/|^[^/\s]+:\d+(,|$)/.test(etcdText)) {
    throw new UsageError(
      "--real starts its own etcd, so --etcd takes the path of the program, not an address",
    );
  }
  const etcd = etcdText === undefined ? undefined : splitCommand(etcdText, "etcd");
  return { programs: { lnd, etcd, postgres }, logsFolder: logs };
}

/** Splits a command at whitespace outside quotes. The path of an existing file stays whole. */
function splitCommand(text: string, name: string): readonly string[] {
  if (text.includes("/") && existsSync(text)) return [text];
  const word = /(?:"[^"]*"|'[^']*'|[^\s"'])+/g;
  const words = text.match(word) ?? [];
  if (words.length === 0 || text.replace(word, "").trim() !== "") {
    throw new UsageError(`--${name} takes a program and its arguments, with every quote closed`);
  }
  return words.map((quoted) => quoted.replace(/"([^"]*)"|'([^']*)'/g, "$1$2"));
}
