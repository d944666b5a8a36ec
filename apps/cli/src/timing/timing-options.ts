import { existsSync } from "node:fs";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import type { ConfiguredNode } from "@leaderlab/check-core/read-configured-nodes";
import { explainRejectedConf } from "@leaderlab/experiments/release-notices";
import {
  leaderSettingFlags,
  readConfSettings,
  readLeaderSettings,
} from "@leaderlab/lnd-node/leader-settings";
import { classifyTables, type LndRelease, latestRelease } from "@leaderlab/lnd-node/release";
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
import { checkOutput } from "../files/check-output.ts";
import { confAdvice, readConf } from "./read-conf.ts";
import type { TimedNode } from "./timed-node.ts";
import { type TimingValues, timingFlags } from "./timing-flags.ts";

/** The options of `leaderlab timing`. */
export interface TimingOptions {
  readonly nodes: readonly TimedNode[];
  /** The manifests, charts, compose files and units among the paths. */
  readonly deployments: readonly string[];
  /** The release for those of their nodes whose image names no known one. */
  readonly lndVersion: string | undefined;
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

/** The command-line definition of `leaderlab timing`. */
export const timingCommandLine: CommandLine<typeof timingFlags, TimingOptions> = {
  name: "timing",
  forms: ["[flags] [lnd.conf|MANIFEST ...]"],
  about:
    "Calculates how long a failover and a split brain can last, and recommends the settings that were tested on real lnd. It calculates others only if those miss --max-outage or --max-overlap. It reads your settings from lnd.conf, a manifest, a chart, a compose file or a systemd unit. Flags override files, and missing settings have lnd's defaults.",
  flags: timingFlags,
  groups: {
    Everyday: ["ttl", "max-outage", "max-overlap", "verbose"],
    "lnd's settings": [
      "cluster.leader-session-ttl",
      "healthcheck.leader.interval",
      "healthcheck.leader.attempts",
      "healthcheck.leader.timeout",
      "healthcheck.leader.backoff",
      "db.backend",
      "lnd-version",
    ],
    Safeguards: ["watchdog", "fence", "handover"],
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
    "Exit code 0: your settings meet the targets; 1: they miss one; 2: a pass lacks evidence, such as --takeover, --shutdown or --fence, a file has no settings to judge, lnd is newer than leaderlab knows, or bad input.",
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
    const release = values["lnd-version"] ?? latestRelease;
    const nodes = files.map((path) => {
      const { sessionTtlSeconds, leaderCheck, options } = leaderSettings(path, values, release);
      const settings: TimingSettings = { ttlSeconds: sessionTtlSeconds, leaderCheck, ...fromFlags };
      const problem = explainBadCheck(settings);
      const isFile = path !== undefined;
      const usesNativeSql = isFile ? options["db.use-native-sql"] === true : undefined;
      const source = {
        name: path ?? "flags",
        isFile,
        isConf: isFile,
        hasProbe: false,
        hasFence: false,
        usesNativeSql,
      };
      if (problem === undefined)
        return completeNode(settings, { ...source, options, release }, values);
      throw new UsageError(problem);
    });
    const { "max-outage": maxOutageMs, "max-overlap": maxOverlapMs } = values;
    return {
      nodes,
      deployments,
      lndVersion: values["lnd-version"]?.version,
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
  values: TimingValues,
  givenFlags: GivenFlags,
  fromFlags: Omit<TimingSettings, "ttlSeconds" | "leaderCheck" | "database">,
): TimedNode {
  const { name, options, usesNativeSql, probe, hasWatchdog, hasHandover, hasFence } = node;
  const { release = latestRelease, unknownVersion } = node;
  const pick = (key: keyof typeof defaultProbe, flagName: keyof TimingValues) =>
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
    const facts = { usesNativeSql, hasFence, release, unknownVersion };
    return completeNode(settings, { ...source, ...facts }, values);
  } catch (error) {
    throw new InputError(`${name}: ${(error as Error).message}`);
  }
}

/** A file or the command line, with the lnd options that the file sets. */
interface Source
  extends Pick<TimedNode, "name" | "isConf" | "hasFence" | "release" | "unknownVersion"> {
  readonly options: Readonly<Record<string, unknown>>;
  readonly isFile: boolean;
  readonly hasProbe: boolean;
  readonly usesNativeSql: boolean | undefined;
}

const enablesElection = (options: Source["options"]) =>
  !/^(0|f|false)$/i.test(`${options["cluster.enable-leader-election"] ?? false}`);

/** Adds the database to the settings, and notes which of them are defaults. */
function completeNode(settings: TimingSettings, source: Source, values: TimingValues): TimedNode {
  const { name, isConf, options, hasProbe, release, unknownVersion } = source;
  const claimsFence = values.fence || values.handover;
  const impliedBackend = claimsFence ? "postgres" : undefined;
  const backend = values["db.backend"] ?? options["db.backend"]?.toString() ?? impliedBackend;
  if (values.handover && backend !== "postgres") {
    throw new UsageError(
      "--handover is safe only with the fence, which needs db.backend=postgres; pass --watchdog instead",
    );
  }
  if (values.fence && backend !== "postgres")
    throw new UsageError(
      "--fence needs db.backend=postgres, because no other database has a fence",
    );
  if (values.fence && !settings.watchdog)
    throw new UsageError(
      "--fence needs the watchdog, because the fence alone can close a channel; pass --watchdog too",
    );
  const given = { ...options, ...leaderFlags(values) };
  const lacksElection = source.isFile && !enablesElection(options);
  const hasDefaultProbe = !hasProbe && isDeepStrictEqual(settings.probe, defaultProbe);
  return {
    name,
    isConf,
    backend,
    release,
    unknownVersion,
    hasFence: backend === "postgres" && (claimsFence || source.hasFence),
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
function leaderFlags(values: TimingValues): Record<string, string> {
  const given = leaderSettingFlags.flatMap((name) => {
    const value = values[name] ?? (name === "cluster.leader-session-ttl" ? values.ttl : undefined);
    return typeof value === "string" ? [[name, value] as const] : [];
  });
  return { ...Object.fromEntries(given), ...(values.handover && handoverOptions) };
}

function leaderSettings(path: string | undefined, values: TimingValues, release: LndRelease) {
  const conf = path === undefined ? undefined : { path, text: readConf(path) };
  try {
    const options = Object.fromEntries(conf === undefined ? [] : readConfSettings(conf, release));
    return { ...readLeaderSettings(conf, leaderFlags(values), release), options };
  } catch (error) {
    const { message } = error as Error;
    if (conf === undefined) throw new UsageError(message);
    const mismatch = explainRejectedConf(conf.text, release);
    const advice =
      mismatch === undefined ? confAdvice : `${mismatch}; pass your release with --lnd-version`;
    throw new InputError(`${message}; ${advice}`);
  }
}
