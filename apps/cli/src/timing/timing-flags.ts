import { defaultProbe, defaultTakeover } from "@leaderlab/lnd-timing";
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
import { versionFlag } from "../lnd/version-flag.ts";
import { etcdLatencyFlag, saveWorstFlag } from "./search-flags.ts";

/** Five runs try every edge of the keep-alive and health check cycles, for each kind of fault. */
const defaultSeeds = 5;
const maxSeeds = 100_000;
const maxCount = 999_999;

/** Converts a TTL to the bare seconds that lnd's own parser reads later. */
const readTtl: ValueParser<string> = (text, name) =>
  String(secondsBetween(0, Number.MAX_SAFE_INTEGER)(text, name));

/** The flags of `leaderlab timing`. */
export const timingFlags = {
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
  "lnd-version": versionFlag("lnd's version, unless its image names a known one"),
  watchdog: toggle(
    "lnd runs under the watchdog. A manifest, compose file or unit shows that itself.",
  ),
  fence: toggle(
    "Postgres has the fence. Implies Postgres, and needs the watchdog. A manifest that installs the fence shows that itself.",
  ),
  handover: toggle(
    "The watchdog also revokes the lease of an lnd that has exited. Implies --watchdog and --fence.",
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

/** The values of `timingFlags`. */
export type TimingValues = FlagValues<typeof timingFlags>;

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
