import {
  type CheckContract,
  type Fence,
  type JointFacts,
  type LndAddress,
  type ProbeRole,
  type RestApi,
  type RuleId,
  ruleIds,
  type Shell,
  type SourceText,
} from "@leaderlab/check-model";
import type { RunSettings } from "@leaderlab/check-probes";
import type { NodeAddresses } from "@leaderlab/check-proxies";
import { createRealClock, createSystemRandom } from "@leaderlab/clock";
import { parseLndRelease, versionChoices } from "@leaderlab/lnd-node/release";
import { maxEtcdLatencyMs } from "@leaderlab/lnd-timing";
import { checkOptions, is, type OptionTable, type WithDurations } from "@leaderlab/options";
import { quoteInput } from "@leaderlab/text";

/** Details of an already running proxy that its URL does not give. */
export interface RunningProxySettings {
  /**
   * The proxy's backend addresses, which must be local. Default: 127.0.0.1 with ports 10009 to
   * 10011 and 8080 to 8082.
   */
  readonly nodes?: readonly NodeAddresses[];
  /** The proxy's gRPC address. Without it, only REST is checked. */
  readonly grpc?: { readonly host: string; readonly port: number };
}

/** Options for `checkFile`, `checkPaths`, `checkCommand` and `checkUrl`. */
export interface CheckSettings extends RunSettings {
  /**
   * Which nodes should get traffic. With `leader` or `synced`, any breach is an error, however brief.
   * Default: `serving`.
   */
  readonly contract?: CheckContract;
  /**
   * Real shells to run each probe in, on this machine, in addition to the virtual shell. The rules
   * assume that the first one is the probe's `sh`. Default: none.
   */
  readonly shells?: readonly Shell[];
  /**
   * The role of a command, URL or script. Manifests state the role themselves. Default:
   * `readiness`, or `waiter` for a script with a polling loop.
   */
  readonly role?: ProbeRole;
  /** The file's format, such as `kubernetes`. Default: detected from its name and content. */
  readonly kind?: string;
  /** Timeout of a command, URL or waiter, in milliseconds. Default: 1000 as in Kubernetes, or 10000 for a waiter. */
  readonly timeoutMs?: number;
  /** Reads another file of the same project, by its path relative to the checked file. */
  readFile?(path: string): string | undefined;
  /** Lists a folder of the same project, by its path relative to the checked file. */
  listFiles?(folder: string, options?: { skipLinks: boolean }): readonly string[];
  /** Checks each single node as if it were in a cluster of this many nodes, from 2 to 12. Default: as configured. */
  readonly asCluster?: number;
  /** The round trip between the nodes and etcd, in milliseconds, up to 500. Default: 0, for a nearby etcd. */
  readonly etcdLatencyMs?: number;
  /** Whether the project has no election, so that its scripts need not handle standbys. `checkPaths` detects this for folders. */
  readonly isSingleNode?: boolean;
  /** The database fence that the checked files install, to block a former leader's writes. `checkPaths` sets this. */
  readonly fence?: Fence | undefined;
  /** The manifests whose ConfigMaps and Secrets the file's pods can use. `checkPaths` sets this. */
  readonly manifests?: readonly SourceText[];
  /** Runs probes in a real shell on this machine, and ignores the virtual shell's results. Default: false. */
  readonly isOnMachine?: boolean;
  /** @internal The REST API of the nodes in the files that are checked together, if those show it. */
  readonly restApi?: RestApi | undefined;
  /** @internal Where those nodes listen. Default: unknown. */
  readonly lndAddresses?: readonly LndAddress[] | undefined;
  /** The simulated clusters of all files that are checked together. `checkPaths` sets this. */
  readonly together?: JointFacts;
  /** The Kubernetes version to simulate, such as `1.35`. Default: `1.38`. */
  readonly kubernetes?: string;
  /** lnd's release, such as `0.22`, for nodes whose image names none that leaderlab knows. Default: unknown. */
  readonly lndVersion?: string;
  /** Skips proxies, real shells and probe scenarios, so that nothing runs on this machine. Default: false. */
  readonly isLintOnly?: boolean;
  /**
   * Allows running on this machine: probes that call a program which the virtual shell lacks, whole
   * scripts in `shells`, and proxy configurations that run programs. Default: false.
   */
  readonly runsAnything?: boolean;
  /** Also fails the check on advice about traffic that you may not have, such as WebSockets. Default: false. */
  readonly isStrict?: boolean;
  /** Skips the scenarios. Default: false. */
  readonly hasNoScenarios?: boolean;
  /** Omits the edits that fix findings, which saves time. Default: false. */
  readonly hasNoFixes?: boolean;
  /** The rules whose findings are silenced, such as `["TIME003"]`. Default: none. */
  readonly ignore?: readonly RuleId[];
  /** The random seed for the scenarios. Default: 1. */
  readonly seed?: number;
  /** The backend and gRPC addresses of an already running proxy. */
  readonly runningProxy?: RunningProxySettings;
  /** Called with a description of each command before it runs on this machine. */
  onRun?(commands: readonly string[]): void;
  /** Called with a short description of each step. */
  onProgress?(step: string): void;
  /** @internal Called with a line of text after each run of a proxy's scenario. */
  onScenario?(line: string): void;
}

export function getContract({ contract = "serving" }: CheckSettings): CheckContract {
  return contract;
}

/** Throws a TypeError for a value that would otherwise silently disable parts of a check. */
export function validateSettings({
  contract = "serving",
  role = "readiness",
  timeoutMs = 1,
  asCluster = 2,
  etcdLatencyMs = 0,
  lndVersion,
}: Pick<
  CheckSettings,
  "asCluster" | "etcdLatencyMs" | "contract" | "role" | "timeoutMs" | "lndVersion"
>): void {
  const requireOneOf = (name: string, value: string, allowed: readonly string[]) => {
    if (allowed.includes(value)) return;
    throw new TypeError(`${name} must be one of ${allowed.join(", ")}, not ${quoteInput(value)}`);
  };
  requireOneOf("contract", contract, ["serving", "leader", "synced"]);
  requireOneOf("role", role, ["readiness", "liveness", "startup", "waiter"]);
  if (!Number.isInteger(asCluster) || asCluster < 2 || asCluster > 12)
    throw new TypeError(`asCluster must be from 2 to 12, not ${asCluster}`);
  if (!(etcdLatencyMs >= 0 && etcdLatencyMs <= maxEtcdLatencyMs))
    throw new TypeError(
      `etcdLatencyMs must be from 0 to ${maxEtcdLatencyMs}, not ${etcdLatencyMs}`,
    );
  if (lndVersion !== undefined && parseLndRelease(lndVersion) === undefined)
    throw new TypeError(`lndVersion must be ${versionChoices}, not ${quoteInput(lndVersion)}`);
  if (!(timeoutMs > 0)) throw new TypeError(`timeoutMs must be above 0, not ${timeoutMs}`);
}

/** Throws unless an argument is a `{ file, text }` object. */
export const validateSource = is.matching<SourceText>(
  'a source such as { file: "lnd.yaml", text }',
  (value) => {
    const { file, text } = Object(value) as Partial<SourceText>;
    return typeof file === "string" && typeof text === "string";
  },
);

/** The type of each option. Ranges are checked by `validateSettings`, which the command line uses too. */
export const checkSettingTable: OptionTable<CheckSettings> = {
  clock: is.clock,
  random: is.random,
  lncli: is.callback,
  shells: is.list(is.string, '["dash"]'),
  env: is.objectWith("a Map of variables", "get"),
  ports: { rest: is.port, rpc: is.port },
  waiterLimitMs: is.milliseconds,
  patience: is.limit,
  cwd: is.string,
  concurrency: is.limit,
  signal: is.signal,
  contract: true,
  role: true,
  kind: is.string,
  timeoutMs: is.signedMilliseconds,
  kubernetes: true,
  lndVersion: is.string,
  readFile: is.callback,
  listFiles: is.callback,
  asCluster: is.number,
  etcdLatencyMs: is.signedMilliseconds,
  isSingleNode: is.boolean,
  manifests: is.list(validateSource),
  together: true,
  restApi: true,
  lndAddresses: true,
  fence: true,
  isOnMachine: is.boolean,
  isLintOnly: is.boolean,
  isStrict: is.boolean,
  runsAnything: is.boolean,
  hasNoScenarios: is.boolean,
  hasNoFixes: is.boolean,
  ignore: is.list(is.oneOf(ruleIds), '["TIME003"]'),
  seed: is.finite,
  runningProxy: {
    nodes: { host: is.string, grpcPort: is.port, restPort: is.port },
    grpc: { host: is.string, port: is.port },
  },
  onRun: is.callback,
  onProgress: is.callback,
  onScenario: is.callback,
};

/** `CheckSettings` with every field optional. The clock and the random source default to the real ones. */
export type CheckOptions = WithDurations<Partial<CheckSettings>>;

/** Validates the settings of a public function, and fills in the clock and the random source. */
export function readSettings(functionName: string, options: unknown): CheckSettings {
  const settings = checkOptions<Partial<CheckSettings>>(functionName, options, checkSettingTable);
  const { clock = createRealClock(), random = createSystemRandom() } = settings;
  return { ...settings, clock, random };
}
