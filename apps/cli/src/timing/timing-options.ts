import { existsSync } from "node:fs";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import type { ConfiguredNode } from "@leaderlab/check-core/read-configured-nodes";
import {
  leaderSettingFlags,
  readConfSettings,
  readLeaderSettings,
} from "@leaderlab/lnd-node/leader-settings";
import {
  classifyTables,
  type LndRelease,
  latestRelease,
  parseLndRelease,
} from "@leaderlab/lnd-node/release";
import {
  defaultProbe,
  defaultTakeover,
  explainBadCheck,
  handoverOptions,
  type TimingSettings,
  type TimingTarget,
  takeoverUpTo,
} from "@leaderlab/lnd-timing";
import { InputError, UsageError } from "@leaderlab/options";
import type { CommandLine, GivenFlags } from "../command-line/command-line.ts";
import {
  duration,
  type FlagValues,
  flag,
  integerBetween,
  oneOf,
  secondsBetween,
  toggle,
  type ValueParser,
} from "../command-line/flag.ts";
import { checkOutput } from "../files/check-output.ts";
import { confAdvice, readConf } from "./read-conf.ts";
import { etcdLatencyFlag, saveWorstFlag } from "./search-flags.ts";
import type { TimedNode } from "./timed-node.ts";

/** The options of `leaderlab timing`. */
export interface TimingOptions {
  readonly nodes: readonly TimedNode[];
  /** The manifests, charts, compose files and units among the paths. */
  readonly deployments: readonly string[];
  /** Applies the flags to a node that was found in `deployments`. */
  toTimedNode(node: ConfiguredNode): TimedNode;
  readonly target: TimingTarget;
  /** The number of runs of each incident. */
  readonly seeds: number;
  /** The file to save the worst run in, as a scenario. */
  readonly worstRunPath: string | undefined;
  readonly isJson: boolean;
  readonly isVerbose: boolean;
}

/** Five runs try every edge of the keep-alive and health check cycles, for each kind of fault. */
const defaultSeeds = 5;
const maxSeeds = 100_000;
const maxCount = 999_999;

/** Converts a TTL to the bare seconds that lnd's own parser reads later. */
const readTtl: ValueParser<string> = (text, name) =>
  String(secondsBetween(0, Number.MAX_SAFE_INTEGER)(text, name));

const flags = {
  "cluster.leader-session-ttl": flag({
    placeholder: "DURATION",
    help: "The election's session TTL. lnd's default: 90s.",
    read: readTtl,
  }),
  ttl: flag({
    placeholder: "DURATION",
    help: "Short for --cluster.leader-session-ttl.",
    read: readTtl,
  }),
  "healthcheck.leader.interval": flag({
    placeholder: "DURATION",
    help: "How often a leader checks its leadership. lnd's default: 1m.",
    read: validateOnly(duration),
  }),
  "healthcheck.leader.attempts": flag({
    placeholder: "N",
    help: "How many checks must fail; 0 for no checks. lnd's default: 1.",
    read: validateOnly(integerBetween(0, maxCount)),
  }),
  "healthcheck.leader.timeout": flag({
    placeholder: "DURATION",
    help: "Each check's timeout. lnd's default: 5s.",
    read: validateOnly(duration),
  }),
  "healthcheck.leader.backoff": flag({
    placeholder: "DURATION",
    help: "The delay between attempts. lnd's default: 5s.",
    read: validateOnly(duration),
  }),
  "db.backend": flag({
    placeholder: "NAME",
    help: "etcd or postgres: where lnd keeps its data. Default: the file's, or else etcd.",
    read: oneOf(["etcd", "postgres"]),
  }),
  watchdog: toggle(
    "lnd runs under the watchdog. A manifest, compose file or unit shows that itself.",
  ),
  handover: toggle(
    "The watchdog also revokes the lease of an lnd that has exited. Implies --watchdog, and Postgres with the fence.",
  ),
  "probe.period": flag({
    placeholder: "DURATION",
    help: "The readiness probe's or proxy check's period.",
    initial: toDurationFlag(defaultProbe.periodMs),
    read: duration,
  }),
  "probe.timeout": flag({
    placeholder: "DURATION",
    help: "The probe's timeout.",
    initial: toDurationFlag(defaultProbe.timeoutMs),
    read: duration,
  }),
  "probe.failure-threshold": flag({
    placeholder: "N",
    help: "Failures until a node is not ready.",
    initial: `${defaultProbe.failureThreshold}`,
    read: integerBetween(1, maxCount),
  }),
  "probe.success-threshold": flag({
    placeholder: "N",
    help: "Passes until a node is ready.",
    initial: `${defaultProbe.successThreshold}`,
    read: integerBetween(1, maxCount),
  }),
  takeover: flag({
    placeholder: "DURATION",
    help: `The longest time from a won election to SERVER_ACTIVE, with a nearby etcd. \`leaderlab drill\` measures it. --max-outage cannot pass without it. Default: ${toDurationFlag(defaultTakeover.maxMs)}, as for a new node with no channels and no graph.`,
    read: duration,
  }),
  shutdown: flag({
    placeholder: "DURATION",
    help: "The longest time from a partitioned leader's failed check to its exit. Without the watchdog, --max-overlap cannot pass without it. Default: 200s, the longest that we measured; minimum: 65s. With Postgres, both are 5s.",
    read: duration,
  }),
  "etcd-latency": etcdLatencyFlag(),
  "max-outage": flag({
    placeholder: "DURATION",
    help: "Fail if the outage can last longer, including the readiness probe's lag, and suggest other settings.",
    read: duration,
  }),
  "max-overlap": flag({
    placeholder: "DURATION",
    help: "Fail if a split brain can last longer, and suggest other settings.",
    read: duration,
  }),
  simulate: flag({
    placeholder: "N",
    help: "Simulate each kind of failure N times, starting with the timing that is likely to be worst. Any N above 0 implies --verbose. With 0, only the suggested settings are simulated.",
    initial: `${defaultSeeds}`,
    read: integerBetween(0, maxSeeds),
  }),
  "save-worst": saveWorstFlag(),
  verbose: toggle("Also show each time's range, formula and simulated values."),
  json: toggle(
    "Print a JSON array with one report per node; an unbounded time is null. toleratedOutageMs is the shortest etcd outage that can do harm, and splitBrainOutageMs the shortest that can cause split brain without the watchdog.",
  ),
};

type Values = FlagValues<typeof flags>;

/** The command-line definition of `leaderlab timing`. */
export const timingCommandLine: CommandLine<typeof flags, TimingOptions> = {
  name: "timing",
  forms: ["[flags] [lnd.conf|MANIFEST ...]"],
  about:
    "Calculates how long a failover and a split brain can last, and recommends the settings that were tested on real lnd. It calculates others only if those miss --max-outage or --max-overlap. It reads your settings from lnd.conf, a manifest, a chart, a compose file or a systemd unit. Flags override files, and missing settings have lnd's defaults.",
  flags,
  groups: {
    Everyday: ["ttl", "max-outage", "max-overlap", "verbose"],
    "lnd's settings": [
      "cluster.leader-session-ttl",
      "healthcheck.leader.interval",
      "healthcheck.leader.attempts",
      "healthcheck.leader.timeout",
      "healthcheck.leader.backoff",
      "db.backend",
    ],
    Watchdog: ["watchdog", "handover"],
    "Readiness probe": [
      "probe.period",
      "probe.timeout",
      "probe.failure-threshold",
      "probe.success-threshold",
    ],
    Simulation: ["takeover", "shutdown", "etcd-latency", "simulate", "save-worst"],
  },
  examples: [
    "--ttl 30s --max-outage 40s --takeover 7s",
    "--ttl 45s --handover",
    "--etcd-latency 20ms --save-worst worst.yaml",
    "--ttl 90s --simulate 200 --json",
  ],
  notes:
    "Exit code 0: your settings meet the targets; 1: they miss one; 2: a pass lacks evidence, such as --takeover or --shutdown, a file has no settings to judge, or bad input.",
  allowPositionals: true,
  read(values, paths, givenFlags) {
    const {
      takeover: maxMs = defaultTakeover.maxMs,
      "etcd-latency": etcdLatencyMs,
      "save-worst": worstRunPath,
    } = values;
    const fromFlags = {
      probe: {
        periodMs: values["probe.period"],
        timeoutMs: values["probe.timeout"],
        failureThreshold: values["probe.failure-threshold"],
        successThreshold: values["probe.success-threshold"],
      },
      takeover: takeoverUpTo(maxMs),
      ...(values.shutdown !== undefined && { shutdownMs: values.shutdown }),
      ...(etcdLatencyMs !== undefined && { etcdLatencyMs }),
      ...toGuards(values.watchdog, values.handover),
    };
    if (worstRunPath !== undefined) checkOutput("--save-worst", worstRunPath, paths);
    if (worstRunPath !== undefined && values.simulate === 0)
      throw new UsageError("--save-worst needs a simulation; remove --simulate 0");
    const isVerbose = values.verbose || (givenFlags.has("simulate") && values.simulate > 0);
    const deployments = paths.filter(isDeployment);
    // Without any path, there is one node, which only the flags configure.
    const files =
      paths.length === 0 ? [undefined] : paths.filter((path) => !deployments.includes(path));
    const nodes = files.map((path) => {
      const { sessionTtlSeconds, leaderCheck, options } = leaderSettings(path, values);
      const settings: TimingSettings = { ttlSeconds: sessionTtlSeconds, leaderCheck, ...fromFlags };
      const problem = explainBadCheck(settings);
      const isFile = path !== undefined;
      const usesNativeSql = isFile ? options["db.use-native-sql"] === true : undefined;
      const source = {
        name: path ?? "flags",
        isFile,
        isConf: isFile,
        hasProbe: false,
        usesNativeSql,
      };
      if (problem === undefined)
        return completeNode(settings, { ...source, options, release: latestRelease }, values);
      throw new UsageError(problem);
    });
    const { "max-outage": maxOutageMs, "max-overlap": maxOverlapMs } = values;
    return {
      nodes,
      deployments,
      toTimedNode: (node) => toTimedNode(node, values, givenFlags, fromFlags),
      target: {
        ...(maxOutageMs !== undefined && { maxOutageMs }),
        ...(maxOverlapMs !== undefined && { maxOverlapMs }),
      },
      // The short report has only the calculated bounds, so it needs no search.
      seeds: isVerbose || values.json || worstRunPath !== undefined ? values.simulate : 0,
      worstRunPath,
      isJson: values.json,
      isVerbose,
    };
  },
};

function isDeployment(path: string): boolean {
  return /\.(?:ya?ml|json|service)$/i.test(path) || existsSync(join(path, "Chart.yaml"));
}

/** Returns the settings for a watchdog and its handover. They are left out if there is none. */
function toGuards(hasWatchdog: boolean, hasHandover: boolean) {
  if (hasHandover) return { watchdog: true, handover: true };
  return hasWatchdog ? { watchdog: true } : {};
}

/** Combines a deployed node with the command line, whose flags take precedence. */
function toTimedNode(
  node: ConfiguredNode,
  values: Values,
  givenFlags: GivenFlags,
  fromFlags: Omit<TimingSettings, "ttlSeconds" | "leaderCheck" | "database">,
): TimedNode {
  const { name, options, usesNativeSql, probe, hasWatchdog, hasHandover } = node;
  const release = parseLndRelease(node.version ?? "") ?? latestRelease;
  const pick = (key: keyof typeof defaultProbe, flagName: keyof Values) =>
    probe === undefined || givenFlags.has(flagName) ? fromFlags.probe[key] : probe[key];
  try {
    const { sessionTtlSeconds: ttlSeconds, leaderCheck } = readLeaderSettings(
      undefined,
      { ...options, ...leaderFlags(values), ...(hasHandover && handoverOptions) },
      release,
    );
    const timings = {
      periodMs: pick("periodMs", "probe.period"),
      timeoutMs: pick("timeoutMs", "probe.timeout"),
      failureThreshold: pick("failureThreshold", "probe.failure-threshold"),
      successThreshold: pick("successThreshold", "probe.success-threshold"),
    };
    const guards = toGuards(hasWatchdog, hasHandover);
    const settings = { ...fromFlags, ...guards, ttlSeconds, leaderCheck, probe: timings };
    const problem = explainBadCheck(settings);
    if (problem !== undefined) throw new Error(problem);
    const source = { name, isFile: true, isConf: false, hasProbe: probe !== undefined, options };
    return completeNode(settings, { ...source, usesNativeSql, release }, values);
  } catch (error) {
    throw new InputError(`${name}: ${(error as Error).message}`);
  }
}

/** A file or the command line, with the lnd options that the file sets. */
interface Source extends Pick<TimedNode, "name" | "isConf"> {
  readonly options: Readonly<Record<string, unknown>>;
  readonly isFile: boolean;
  readonly hasProbe: boolean;
  readonly usesNativeSql: boolean | undefined;
  readonly release: LndRelease;
}

const enablesElection = (options: Source["options"]) =>
  !/^(0|f|false)$/i.test(`${options["cluster.enable-leader-election"] ?? false}`);

/** Adds the database to the settings, and notes which of them are defaults. */
function completeNode(settings: TimingSettings, source: Source, values: Values): TimedNode {
  const { name, isConf, options, hasProbe } = source;
  const impliedBackend = values.handover ? "postgres" : undefined;
  const backend = values["db.backend"] ?? options["db.backend"]?.toString() ?? impliedBackend;
  if (values.handover && backend !== "postgres") {
    throw new UsageError(
      "--handover is safe only with the fence, which needs db.backend=postgres; pass --watchdog instead",
    );
  }
  const given = { ...options, ...leaderFlags(values) };
  const lacksElection = source.isFile && !enablesElection(options);
  const hasDefaultProbe = !hasProbe && isDeepStrictEqual(settings.probe, defaultProbe);
  return {
    name,
    isConf,
    backend,
    tables: classifyTables({ ...source, backend }),
    isTakeoverKnown: values.takeover !== undefined,
    lacksElection,
    lacksSettings: lacksElection && !leaderSettingFlags.some((option) => option in options),
    settings: { ...settings, database: backend === "postgres" ? backend : "etcd" },
    defaults: [
      ...leaderSettingFlags.filter((option) => !(option in given)),
      ...(hasDefaultProbe ? ["probe"] : []),
    ],
  };
}

/** Returns the lnd options that the command line sets, directly or through `--handover`. */
function leaderFlags(values: Values): Record<string, string> {
  const given = leaderSettingFlags.flatMap((name) => {
    const value = values[name] ?? (name === "cluster.leader-session-ttl" ? values.ttl : undefined);
    return typeof value === "string" ? [[name, value] as const] : [];
  });
  return { ...Object.fromEntries(given), ...(values.handover && handoverOptions) };
}

function leaderSettings(path: string | undefined, values: Values) {
  try {
    const conf = path === undefined ? undefined : { path, text: readConf(path) };
    const options = Object.fromEntries(
      conf === undefined ? [] : readConfSettings(conf, latestRelease),
    );
    return { ...readLeaderSettings(conf, leaderFlags(values), latestRelease), options };
  } catch (error) {
    if (error instanceof UsageError) throw error;
    const { message } = error as Error;
    if (path === undefined) throw new UsageError(message);
    throw new InputError(`${message}; ${confAdvice}`);
  }
}

/**
 * Validates a value but keeps it as text, because lnd's own parser reads it later along with the
 * file.
 */
function validateOnly(check: ValueParser<unknown>): ValueParser<string> {
  return (text, name) => {
    check(text, name);
    return text;
  };
}

function toDurationFlag(ms: number): string {
  return `${ms / 1000}s`;
}
