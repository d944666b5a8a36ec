import { is, type OptionTable, outOfRange, type Rule } from "@leaderlab/options";
import { version } from "../common/version.ts";
import type { EtcdOptions } from "./etcd-options.ts";

const [major, minor] = version.split(".");

/** Accepts any patch release of the one simulated version, as `startLnd` does. */
const simulatedVersion: Rule = (value, name) => {
  if (new RegExp(`^v?${major}\\.${minor}(\\.\\d+)?$`).test(String(value))) return value;
  throw outOfRange(name, `"${major}.${minor}", the only version of etcd that is simulated`, value);
};

const urls = is.list(is.string, '["http://localhost:2379"]');

/** The options of `startEtcd`. */
export const etcdOptionTable: OptionTable<EtcdOptions> = {
  version: simulatedVersion,
  flags: is.list(is.string, '["--max-txn-ops=16384"]'),
  clock: is.clockOption,
  random: is.random,
  seed: is.finite,
  members: is.number,
  ports: is.list(is.port),
  port: is.port,
  host: is.string,
  listen: is.list({
    host: is.string,
    port: is.port,
    socketPath: is.string,
    tls: is.object,
    alsoPlain: is.boolean,
    serves: is.oneOf(["grpc+http", "grpc", "http", "metrics"]),
  }),
  history: is.history,
  name: is.string,
  advertiseClientUrls: urls,
  mapClientUrls: is.callback,
  peerUrls: urls,
  clusterToken: is.string,
  maxTxnOps: is.limit,
  quotaBytes: is.number,
  maxLearners: is.limit,
  hasStrictReconfigCheck: is.boolean,
  stateFile: is.string,
  startSignal: is.signal,
  dataDir: is.string,
  maxRequestBytes: is.limit,
  maxConcurrentStreams: is.limit,
  minLeaseTtlSeconds: is.seconds,
  electionTimeoutMs: is.milliseconds,
  heartbeatIntervalMs: is.milliseconds,
  watchProgressIntervalMs: is.milliseconds,
  keepaliveIntervalMs: is.milliseconds,
  keepaliveTimeoutMs: is.milliseconds,
  minPingIntervalMs: is.milliseconds,
  autoCompaction: {
    mode: is.required(is.oneOf(["periodic", "revision"])),
    periodMs: is.milliseconds,
    revisions: is.limit,
  },
  hasGateway: is.boolean,
  hasExtensiveMetrics: is.boolean,
  access: { cors: is.list(is.string), hostWhitelist: is.list(is.string), isRefused: true },
  commandLine: is.list(is.string),
  log: is.callback,
  wrapCore: is.callback,
  authToken: is.string,
  authTokenTtlSeconds: is.seconds,
  bcryptCost: is.number,
  clientCertAuth: is.boolean,
};
