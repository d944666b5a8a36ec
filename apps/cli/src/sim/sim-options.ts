import { type FaultProfile, faultProfiles } from "@leaderlab/experiments/fault-profiles";
import { UsageError } from "@leaderlab/options";
import { quoteInput } from "@leaderlab/text";
import type { CommandLine } from "../command-line/command-line.ts";
import { parseMs } from "../command-line/duration.ts";
import {
  anyString,
  choice,
  flag,
  integerBetween,
  secondsBetween,
  toggle,
} from "../command-line/flag.ts";

/** The options of `leaderlab sim`. */
export interface SimOptions {
  readonly firstSeed: number;
  /** The number of seeds to simulate. */
  readonly runs: number;
  readonly nodes: number;
  readonly ttlSeconds: number;
  readonly durationMs: number;
  readonly profile: FaultProfile;
  /** Wall-clock time limit in seconds. A run still in progress at the limit is cut short. */
  readonly limitSeconds: number;
  /** Where to write the timeline of a single run. */
  readonly timelinePath: string | undefined;
  /** Where to write the timelines of failing runs. */
  readonly folder: string;
  /** Whether there is a proxy in front of the nodes. */
  readonly hasProxy: boolean;
  /** The number of etcd members. */
  readonly etcdMembers: number;
  readonly isJson: boolean;
}

const msPerHour = 3_600_000;
const maxHours = 24 * 366;

const flags = {
  seed: flag({
    placeholder: "N",
    help: "The seed.",
    initial: "1",
    read: integerBetween(0, Number.MAX_SAFE_INTEGER),
  }),
  runs: flag({
    placeholder: "N",
    help: "Try N consecutive seeds, on all cores, until one fails.",
    initial: "1",
    read: integerBetween(1, 1_000_000),
  }),
  nodes: flag({
    placeholder: "N",
    help: "The number of nodes, from 1 to 10000.",
    initial: "5",
    read: integerBetween(1, 10_000),
  }),
  ttl: flag({
    placeholder: "DURATION",
    help: "The election's session TTL.",
    initial: "10s",
    read: secondsBetween(1, 86_400),
  }),
  for: flag({
    placeholder: "DURATION",
    help: "The virtual time to simulate.",
    initial: "1h",
    read: readLength,
  }),
  profile: choice({
    placeholder: "NAME",
    help: "The faults: chaos, failovers (the leader is killed every ten minutes) or none.",
    names: faultProfiles,
    initial: "chaos",
  }),
  proxy: toggle(
    "Add a leader-aware proxy and a client that writes through it. Chaos also hits the proxy's links.",
  ),
  "etcd-members": flag({
    placeholder: "N",
    help: "The number of etcd members, from 1 to 7. Chaos also hits members and their peer links.",
    initial: "1",
    read: integerBetween(1, 7),
  }),
  timeout: flag({
    placeholder: "DURATION",
    help: "The real-time limit.",
    initial: "10m",
    read: secondsBetween(1, 1_000_000),
  }),
  timeline: flag({
    placeholder: "FILE",
    help: "Write the timeline as JSON lines; single runs only.",
    read: anyString,
  }),
  output: flag({
    placeholder: "FOLDER",
    short: "o",
    help: "Where failing runs' timelines go. Default: this folder.",
    read: anyString,
  }),
  json: toggle("Print the summary as one JSON object."),
};

/** The command line of `leaderlab sim`. */
export const simCommandLine: CommandLine<typeof flags, SimOptions> = {
  name: "sim",
  forms: ["[flags]"],
  about:
    'Simulates etcd and lnd nodes in memory, on a virtual clock, with random faults from a seed. The same seed and flags give the same timeline on any machine. A run that violates an invariant (a guarantee that lnd or etcd must keep under any fault) is minimized and saved for "leaderlab replay".',
  flags,
  groups: {
    Runs: ["seed", "runs", "for", "profile", "timeout"],
    Cluster: ["nodes", "ttl", "proxy", "etcd-members"],
  },
  examples: ["--nodes 10 --for 24h", "--profile chaos --runs 100 --timeout 1m"],
  notes:
    "Exit code 0: no invariant was violated; 1: one was; 2: inconclusive (cut short, or no fault took effect), bad input, or a file that cannot be written.",
  read({ seed, runs, timeline, ...values }) {
    if (runs > 1 && timeline !== undefined) {
      throw new UsageError("--timeline cannot be combined with --runs");
    }
    if (seed > Number.MAX_SAFE_INTEGER - runs)
      throw new UsageError("--seed is too large for --runs");
    return {
      runs,
      firstSeed: seed,
      nodes: values.nodes,
      ttlSeconds: values.ttl,
      durationMs: values.for,
      profile: values.profile,
      limitSeconds: values.timeout,
      timelinePath: timeline,
      folder: values.output ?? ".",
      hasProxy: values.proxy,
      etcdMembers: values["etcd-members"],
      isJson: values.json,
    };
  },
};

/** Parses the length of a run. */
function readLength(text: string, name: string): number {
  const ms = parseMs(`--${name}`, text);
  if (ms > 0 && ms <= maxHours * msPerHour) return Math.round(ms);
  throw new UsageError(
    `--${name} takes a duration above 0 and up to ${maxHours}h, not ${quoteInput(text)}`,
  );
}
