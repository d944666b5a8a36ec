import { isDeepStrictEqual } from "node:util";
import { maskMessage } from "@leaderlab/text";
import { FlagError } from "../common/flag-error.ts";
import { silentLog } from "../common/log.ts";
import type { EtcdOptions } from "../server/etcd-options.ts";
import { buildConfig } from "./config/build-config.ts";
import { flagTable } from "./config/flag-table.ts";
import { flagKinds } from "./config/flags-from-environment.ts";
import { parseGoFlags } from "./config/go-flags.ts";
import { Settings } from "./config/settings.ts";
import { validateSettings } from "./config/validate.ts";
import { serverOptions } from "./server-options.ts";

type OptionName = Exclude<keyof EtcdOptions, "flags">;

/** The flags that `startEtcd` supports, with the option that each sets and those that follow from it. */
const optionsByFlag = new Map<string, readonly [OptionName, ...OptionName[]]>([
  ["name", ["name"]],
  ["initial-cluster-token", ["clusterToken"]],
  ["max-txn-ops", ["maxTxnOps"]],
  ["quota-backend-bytes", ["quotaBytes"]],
  ["max-learners", ["maxLearners"]],
  ["strict-reconfig-check", ["hasStrictReconfigCheck"]],
  ["max-request-bytes", ["maxRequestBytes"]],
  ["max-concurrent-streams", ["maxConcurrentStreams"]],
  ["heartbeat-interval", ["heartbeatIntervalMs", "minLeaseTtlSeconds"]],
  ["election-timeout", ["electionTimeoutMs", "minLeaseTtlSeconds"]],
  ["watch-progress-notify-interval", ["watchProgressIntervalMs"]],
  ["grpc-keepalive-min-time", ["minPingIntervalMs"]],
  ["grpc-keepalive-interval", ["keepaliveIntervalMs", "keepaliveTimeoutMs"]],
  ["grpc-keepalive-timeout", ["keepaliveTimeoutMs", "keepaliveIntervalMs"]],
  ["auto-compaction-mode", ["autoCompaction"]],
  ["auto-compaction-retention", ["autoCompaction"]],
  ["enable-grpc-gateway", ["hasGateway"]],
  ["metrics", ["hasExtensiveMetrics"]],
  ["auth-token", ["authToken"]],
  ["auth-token-ttl", ["authTokenTtlSeconds"]],
  ["bcrypt-cost", ["bcryptCost"]],
  ["cors", ["access"]],
  ["host-whitelist", ["access"]],
]);

/**
 * Turns the `flags` of `startEtcd` into options. Throws a RangeError if a flag is invalid or
 * unsupported, and a TypeError if it contradicts an option.
 */
export function applyFlags({ flags = [], ...options }: EtcdOptions): EtcdOptions {
  if (flags.length === 0) return options;
  const { names, values } = parseFlags(flags);
  const fromFlags: Record<string, unknown> = {};
  for (const flag of names) {
    const affected = optionsByFlag.get(flag);
    if (affected === undefined) {
      if (flagTable.some(([name, , , effect]) => name === flag && effect === "noEffect")) continue;
      throw new RangeError(
        `startEtcd: --${flag} works only with \`leaderlab etcd\`. Here, use options such as port, listen, members, stateFile and log.`,
      );
    }
    const [option] = affected;
    if (options[option] !== undefined && !isDeepStrictEqual(options[option], values[option])) {
      throw new TypeError(`startEtcd: --${flag} contradicts the option ${option}. Pass only one.`);
    }
    for (const name of affected) fromFlags[name] = options[name] ?? values[name];
  }
  return { ...options, ...fromFlags };
}

/** Returns the names of the given flags, and the options that `leaderlab etcd` would run with. */
function parseFlags(argv: readonly string[]): { names: ReadonlySet<string>; values: EtcdOptions } {
  try {
    const { flags, rest, isHelp } = parseGoFlags(argv, (name) => flagKinds.get(name));
    if (isHelp || rest.length > 0) throw new FlagError("each flag must have the form --name=value");
    const names = new Set(flags.map(({ name }) => name));
    const settings = new Settings(new Map(flags.map(({ name, value }) => [name, value])), names);
    if ([...names].some((name) => optionsByFlag.has(name))) {
      validateSettings({ settings, log: silentLog, isFile: false });
    }
    const config = buildConfig(settings);
    return { names, values: { ...serverOptions(config), name: config.name } };
  } catch (error) {
    if (!(error instanceof FlagError)) throw error;
    throw new RangeError(`startEtcd: ${maskMessage(error.message, argv)}`);
  }
}
