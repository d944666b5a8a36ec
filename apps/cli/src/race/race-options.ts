import {
  type LineSign,
  placeholders,
  type RaceFaultKind,
  type RaceOptions,
  raceFaultKinds,
  usualLines,
} from "@leaderlab/race/run";
import type { CommandLine } from "../command-line/command-line.ts";
import {
  anyText,
  duration,
  flag,
  integerBetween,
  oneOf,
  readVariable,
  repeatedFlag,
  toggle,
} from "../command-line/flag.ts";
import { UsageError } from "../command-line/usage-error.ts";
import { lndCommand, lndLines } from "./real-lnd.ts";

/** The options of `leaderlab race`. */
export interface RaceCommandOptions {
  /** The seed is drawn if none is given. */
  readonly race: Omit<RaceOptions, "seed">;
  readonly seed: number | undefined;
  /** How long a failing run may be made smaller. */
  readonly shrinkMs: number;
  readonly timelinePath: string | undefined;
  readonly showsOutput: boolean;
  readonly isJson: boolean;
}

const shortestMs = 1000;
const longestMs = 3_600_000;

const flags = {
  copies: flag({
    placeholder: "N",
    help: "How many copies run.",
    initial: "3",
    read: integerBetween(2, 20),
  }),
  for: flag({
    placeholder: "D",
    help: "How long to race after the first copy starts working, such as 1m. Default: one round of all faults, 20 to 30 s with leases of 3 s.",
    read: duration,
  }),
  begins: flag({
    placeholder: "TEXT",
    help: "A copy starts working when it prints a line with this text; /…/ is a regular expression. Default: working=true.",
    read: readPattern,
  }),
  ends: flag({
    placeholder: "TEXT",
    help: "It stops working when it prints a line with this text. Default: working=false; with --begins alone, until the process ends.",
    read: readPattern,
  }),
  http: flag({
    placeholder: "PATH",
    help: "A copy works while this path of its port, which it gets as PORT, answers 200.",
    read: readPath,
  }),
  key: flag({
    placeholder: "KEY",
    help: "A copy works while etcd has this key, such as working/{name}.",
    read: readKey,
  }),
  env: repeatedFlag({
    placeholder: "NAME=TEXT",
    help: "An extra environment variable for the program: ETCD_URL=http://{etcd}.",
    read: readVariable,
  }),
  "real-lnd": flag({
    placeholder: "PATH",
    help: "Race copies of this lnd, with the flags that an election needs; yours can follow after --.",
    read: anyText,
  }),
  faults: flag({
    placeholder: "KINDS",
    help: `The faults to use, separated by commas: ${raceFaultKinds.join(", ")}.`,
    read: (text, name) => text.split(",").map((kind) => oneOf(raceFaultKinds)(kind, name)),
  }),
  seed: flag({
    placeholder: "N",
    help: "Repeats the faults of another run. Default: different each time.",
    read: integerBetween(0, 0xffff_ffff),
  }),
  "etcd-members": flag({
    placeholder: "N",
    help: "How many members etcd has; with several, one of them dies, too.",
    initial: "1",
    read: integerBetween(1, 7),
  }),
  gap: flag({
    placeholder: "D",
    help: "How long all copies may be idle while one could work. Default: the TTL of the program's leases plus 5 s.",
    read: duration,
  }),
  shrink: flag({
    placeholder: "D",
    help: "How long to look for the fewest faults after a failing run; 0s: not at all.",
    initial: "30s",
    read: duration,
  }),
  timeline: flag({
    placeholder: "FILE",
    help: 'Write what happened to a file, which "leaderlab replay --page FILE" shows.',
    read: anyText,
  }),
  output: toggle("Show what the copies print, on standard error."),
  json: toggle("Print the result as one JSON object."),
};

/** The command line of `leaderlab race`. */
export const raceLine: CommandLine<typeof flags, RaceCommandOptions> = {
  name: "race",
  forms: ["[flags] -- PROGRAM [ARG ...]", "--real-lnd PATH [flags] [-- LNDFLAG ...]"],
  about: `Runs copies of any program that elects a leader through etcd, breaks things, and reports each moment in which two copies work, or none does although it could. Each copy gets an etcd address of its own in ETCD_ENDPOINTS. Its arguments can contain ${placeholders.join(", ")}.\nBesides the lines below, each POST to the address in LAB_WORK means that a copy works at that moment. It can have a fencing token: {"token": 17}; work with an older one is reported.`,
  flags,
  examples: [
    "-- ./worker",
    "--begins 'became leader' --ends 'lost leadership' -- python3 worker.py",
  ],
  notes:
    "Exit code 0: there was no such moment, which does not prove that there is none; 1: there was one; 2: bad input, or the program never worked.",
  hasWords: true,
  read(values, words) {
    const lnd = values["real-lnd"];
    if (words.length === 0 && lnd === undefined) {
      throw new UsageError("expected a program after --, such as -- ./worker");
    }
    const command = lnd === undefined ? words : lndCommand(lnd, words);
    const { for: durationMs, shrink: shrinkMs, gap: longestGapMs } = values;
    if (durationMs !== undefined && (durationMs < shortestMs || durationMs > longestMs)) {
      throw new UsageError("--for takes a duration from 1s to 1h");
    }
    if (values.ends !== undefined && values.begins === undefined) {
      throw new UsageError("--ends needs --begins: the line with which work begins");
    }
    return {
      race: {
        program: { command, env: Object.fromEntries(values.env) },
        ...{ copies: values.copies, etcdMembers: values["etcd-members"], durationMs, longestGapMs },
        sign: {
          lines: linesOf(values, lnd === undefined ? usualLines : lndLines),
          httpPath: values.http,
          key: values.key,
        },
        kinds: values.faults,
      },
      ...{ seed: values.seed, shrinkMs, timelinePath: values.timeline },
      ...{ showsOutput: values.output, isJson: values.json },
    };
  },
};

interface SignFlags {
  readonly begins: string | RegExp | undefined;
  readonly ends: string | RegExp | undefined;
  readonly http: string | undefined;
  readonly key: string | undefined;
}

/** The usual lines count unless another sign was named. */
function linesOf({ begins, ends, http, key }: SignFlags, usual: LineSign): LineSign | undefined {
  if (begins !== undefined) return { begins, ends };
  return http === undefined && key === undefined ? usual : undefined;
}

function readPattern(text: string, name: string): string | RegExp {
  const [, source] = /^\/(.+)\/$/.exec(text) ?? [];
  if (text === "") throw new UsageError(`--${name} takes a part of a line, not an empty string`);
  if (source === undefined) return text;
  try {
    return new RegExp(source);
  } catch (error) {
    throw new UsageError(`--${name}: ${(error as Error).message}`);
  }
}

function readPath(text: string, name: string): string {
  if (text.startsWith("/")) return text;
  throw new UsageError(
    `--${name} takes a path such as /leader, not "${text}"; the program gets its port as PORT`,
  );
}

function readKey(text: string, name: string): string {
  if (text.includes("{name}")) return text;
  throw new UsageError(
    `--${name} takes a key with the copy's name, such as working/{name}, not "${text}"; the program gets it as LAB_NAME`,
  );
}

/** The flags that run the same race again with other faults. */
export function repeatFlags(seed: number, kinds: readonly RaceFaultKind[]): string {
  return `--seed ${seed}${kinds.length === 0 ? "" : ` --faults ${[...new Set(kinds)].join(",")}`}`;
}
