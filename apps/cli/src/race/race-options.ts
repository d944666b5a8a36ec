import { UsageError } from "@leaderlab/options";
import {
  defaultMarkers,
  placeholders,
  type RaceOptions,
  raceFaultKinds,
  serverFaultKinds,
  type WorkMarkers,
} from "@leaderlab/race/run";
import { quoteInput } from "@leaderlab/text";
import type { CommandLine } from "../command-line/command-line.ts";
import { parseMs } from "../command-line/duration.ts";
import {
  anyString,
  duration,
  type FlagValues,
  flag,
  integerBetween,
  readVariable,
  repeatedFlag,
  toggle,
} from "../command-line/flag.ts";
import { formatFaultNames, parseFaultNames } from "./fault-names.ts";
import { lndCommand, lndLineMarkers } from "./real-lnd.ts";

/** The options of `leaderlab race`. */
export interface RaceCommandOptions {
  readonly race: Omit<RaceOptions, "seed">;
  /** Undefined for a random seed. */
  readonly seed: number | undefined;
  /** The time limit for rerunning a failed race with fewer faults. */
  readonly shrinkMs: number;
  readonly templatePaths: readonly string[];
  readonly timelinePath: string | undefined;
  /** Whether --begins was passed without --ends. */
  readonly lacksEndMarker: boolean;
  readonly showsOutput: boolean;
  readonly isJson: boolean;
}

const minDurationMs = 1000;
const maxDurationMs = 3_600_000;

const flags = {
  copies: flag({
    placeholder: "N",
    help: "The number of copies.",
    initial: "3",
    read: integerBetween(2, 20),
  }),
  backend: {
    placeholder: "HOST:PORT",
    help: "Race against this server, such as Redis, Postgres or a Kubernetes API server. Each copy gets its own link to it, in LAB_BACKEND and {backend}. Faults needing server control are skipped.",
    read: readBackend,
  },
  for: flag({
    placeholder: "DURATION",
    help: "How long to race once a copy works. Default: one round of all faults, about two minutes with a 3s TTL.",
    read: duration,
  }),
  begins: flag({
    placeholder: "TEXT",
    help: "Output that marks the start of a copy's work; /…/ is a regular expression. Default: working=true.",
    read: readPattern,
  }),
  ends: flag({
    placeholder: "TEXT",
    help: "Output that marks its end. Default: working=false; with --begins alone, until the process exits.",
    read: readPattern,
  }),
  http: flag({
    placeholder: "PATH",
    help: "A copy is working while this path returns 200 on its $PORT. Redirects are not followed.",
    read: readPath,
  }),
  key: flag({
    placeholder: "KEY",
    help: "A copy is working while this etcd key exists, such as working/{name}.",
    read: readKey,
  }),
  env: repeatedFlag({
    placeholder: "NAME=TEXT",
    help: "An extra environment variable: ETCD_URL=http://{etcd}.",
    read: readVariable,
  }),
  template: repeatedFlag({
    placeholder: "FILE",
    help: "A config file with placeholders, rendered into each copy's {folder}. An argument equal to FILE becomes the rendered path; {template} is the first file's.",
    read: anyString,
  }),
  "real-lnd": flag({
    placeholder: "PATH",
    help: "Race copies of this lnd, with election flags set. Extra flags follow --.",
    read: anyString,
  }),
  faults: flag({
    placeholder: "KINDS",
    help: `Comma-separated faults: ${formatFaultNames(raceFaultKinds)}. The race cannot pass if a fault that you name has no effect. Skipped faults are exempt. Default: all but deleteKey.`,
    read: parseFaultNames,
  }),
  seed: flag({
    placeholder: "N",
    help: "Repeat an earlier run's faults. Default: random.",
    read: integerBetween(0, 0xffff_ffff),
  }),
  "etcd-members": flag({
    placeholder: "N",
    help: "The number of etcd members. With several, faults include killing one.",
    initial: "1",
    read: integerBetween(1, 7),
  }),
  gap: flag({
    placeholder: "DURATION",
    help: "How long all copies may be idle while one could work. Default: the TTL, plus two intervals of a periodic job, plus 5 s.",
    read: duration,
  }),
  ttl: flag({
    placeholder: "DURATION",
    help: "The program's lock timeout, which faults must outlast. Default: its longest lease TTL, or 3s without leases or with --backend. If the takeover after a first kill takes longer, that time is used.",
    read: (text, name) => parseMs(`--${name}`, text, "s"),
  }),
  "allow-freeze-overlap": toggle(
    "Allow a paused copy to keep working for up to one TTL after it resumes, as client-go's leader does by design. Only fencing prevents that.",
  ),
  "start-timeout": flag({
    placeholder: "DURATION",
    help: "How long the first copy may take to start working, and a periodic job to run again.",
    initial: "30s",
    read: duration,
  }),
  shrink: flag({
    placeholder: "DURATION",
    help: "How long to search for the fewest faults that reproduce a failure; 0s skips the search.",
    initial: "30s",
    read: duration,
  }),
  timeline: flag({
    placeholder: "FILE",
    help: "Record the race for `leaderlab replay FILE`.",
    read: anyString,
  }),
  verbose: toggle("Show the copies' output on stderr."),
  json: toggle("Print the result as one JSON object."),
};

/** The command line of `leaderlab race`. */
export const raceCommandLine: CommandLine<typeof flags, RaceCommandOptions> = {
  name: "race",
  forms: ["[flags] -- PROGRAM [ARG ...]", "--real-lnd PATH [flags] [-- LNDFLAG ...]"],
  about: `Runs several copies of a program that elects a leader through etcd or --backend, and injects faults. A copy is working while it acts as the leader. The race fails if two copies work at once for 50 ms or more, or if all are idle for longer than --gap while one is able to lead. Each copy gets its own etcd address in ETCD_ENDPOINTS. Its arguments can contain ${placeholders.join(", ")}, and {port-2} to {port-9} for further ports.\nA POST to the URL in LAB_WORK also counts as work. Its body can name a job's run and carry a fencing token, {"job": "backup-12:00", "token": 17}, so that duplicate runs and stale tokens are reported.`,
  flags,
  groups: {
    "Detecting work": ["begins", "ends", "http", "key"],
    "Running your program": ["copies", "env", "template", "backend", "real-lnd", "start-timeout"],
    Faults: ["faults", "for", "seed", "ttl", "etcd-members"],
    Verdict: ["gap", "allow-freeze-overlap", "shrink"],
  },
  examples: [
    "-- ./worker",
    "--begins 'became leader' --ends 'lost leadership' -- python3 worker.py",
    "--backend 127.0.0.1:6379 --ttl 3s -- ./worker --redis {backend}",
    "--template patroni.yml --http /leader -- patroni patroni.yml",
  ],
  notes: "Exit code 0: pass, which is not a proof; 1: fail; 2: inconclusive, or bad input.",
  allowPositionals: true,
  read(values, positionals) {
    const lnd = values["real-lnd"];
    if (positionals.length === 0 && lnd === undefined) {
      throw new UsageError("expected a program after --, such as -- ./worker");
    }
    const command = lnd === undefined ? positionals : lndCommand(lnd, positionals);
    const { for: durationMs, shrink: shrinkMs, gap: longestGapMs } = values;
    for (const name of ["for", "ttl", "start-timeout"] as const) {
      const ms = values[name];
      if (ms !== undefined && (ms < minDurationMs || ms > maxDurationMs)) {
        throw new UsageError(`--${name} takes a duration from 1s to 1h`);
      }
    }
    if (values.backend !== undefined) checkBackendFlags(values);
    if (values["etcd-members"] === 1 && values.faults?.every((kind) => kind === "memberAway")) {
      throw new UsageError(
        "--faults memberDown needs several etcd members. Pass --etcd-members 3.",
      );
    }
    if (values.ends !== undefined && values.begins === undefined) {
      throw new UsageError("--ends needs --begins: the line that marks the start of work");
    }
    return {
      race: {
        backend: values.backend,
        allowFreezeOverlap: values["allow-freeze-overlap"],
        program: { command, env: Object.fromEntries(values.env) },
        copies: values.copies,
        etcdMembers: values["etcd-members"],
        durationMs,
        longestGapMs,
        ttlMs: values.ttl,
        startTimeoutMs: values["start-timeout"],
        sign: {
          lines: selectLineMarkers(values, lnd === undefined ? defaultMarkers : lndLineMarkers),
          httpPath: values.http,
          key: values.key,
        },
        kinds: values.faults,
      },
      seed: values.seed,
      shrinkMs,
      templatePaths: values.template,
      timelinePath: values.timeline,
      lacksEndMarker: values.begins !== undefined && values.ends === undefined,
      showsOutput: values.verbose,
      isJson: values.json,
    };
  },
};

function checkBackendFlags(values: FlagValues<typeof flags>): void {
  const conflict = [
    values["etcd-members"] !== 1 && "--etcd-members",
    values["real-lnd"] !== undefined && "--real-lnd",
    values.key !== undefined && "--key",
  ].find((name) => name !== false);
  if (conflict !== undefined)
    throw new UsageError(`${conflict} needs the built-in server. Leave it out, or --backend.`);
  if (values.faults?.every((kind) => serverFaultKinds.includes(kind))) {
    const possible = raceFaultKinds.filter((kind) => !serverFaultKinds.includes(kind));
    throw new UsageError(
      `these --faults need control of the server. With --backend, choose from ${formatFaultNames(possible)}.`,
    );
  }
}

interface SignalFlags {
  readonly begins: string | RegExp | undefined;
  readonly ends: string | RegExp | undefined;
  readonly http: string | undefined;
  readonly key: string | undefined;
}

/** Returns the line markers. The default markers apply only if no flag selects another signal. */
function selectLineMarkers(
  { begins, ends, http, key }: SignalFlags,
  defaults: WorkMarkers,
): WorkMarkers | undefined {
  if (begins !== undefined) return { begins, ends };
  return http === undefined && key === undefined ? defaults : undefined;
}

function readBackend(addresses: readonly string[]): string | undefined {
  if (new Set(addresses).size > 1 || addresses[0]?.includes(",")) {
    throw new UsageError(
      `a race has one --backend, not ${addresses.join(" and ")}. Pass the server that holds the lock, and let the program reach any other directly. A lock that spans several servers, such as Redlock, cannot be raced.`,
    );
  }
  return addresses[0];
}

function readPattern(text: string, name: string): string | RegExp {
  const [, source] = /^\/(.+)\/$/.exec(text) ?? [];
  if (text === "")
    throw new UsageError(`--${name} takes a substring of a line, not an empty string`);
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
    `--${name} takes a path such as /leader, not ${quoteInput(text)}; the program gets its port as PORT`,
  );
}

function readKey(text: string, name: string): string {
  if (text.includes("{name}")) return text;
  throw new UsageError(
    `--${name} takes a key with the copy's name, such as working/{name}, not ${quoteInput(text)}; the program gets it as LAB_NAME`,
  );
}
