import type { OptionTable } from "@leaderlab/options";
import type { CheckContract } from "../model/check-report.ts";
import type { JudgedObjects } from "../model/cluster/judged-cluster.ts";
import type { ProbeRole } from "../model/deployment/probe.ts";
import type { Shell } from "../model/file-kind.ts";
import type { NodeAddresses } from "../play/proxies/proxy-lab.ts";
import type { RunSettings } from "../play/run/run-settings.ts";

/** What the URL of a running proxy does not contain. */
export interface RunningProxySettings {
  /** The addresses of the proxy's backends, all on this machine; default 127.0.0.1 with lnd's ports and those above. */
  readonly nodes?: readonly NodeAddresses[];
  /** Its gRPC address, `host:port`; if absent, only REST is checked. */
  readonly grpc?: { readonly host: string; readonly port: number };
}

/** Options of a check. */
export interface CheckSettings extends RunSettings {
  /** Default: serving. */
  readonly contract?: CheckContract;
  /**
   * What `sh` is where the probe runs, for the rules. Each probe also runs in all of them, on this machine. Default:
   * none but the lab's own shell.
   */
  readonly shells?: readonly Shell[];
  /**
   * The role of a command, URL or script. Default: readiness, or for a script what it looks like. Manifests name the
   * role themselves.
   */
  readonly role?: ProbeRole;
  /** What kind of file it is; default: what it looks like. */
  readonly kind?: string;
  /** The limit of a command, a URL or a waiter; default 1000, like Kubernetes', and 10000 for a waiter. */
  readonly timeoutMs?: number;
  /** Reads another file of the project that a file belongs to, by its path from that file. */
  readFile?(path: string): string | undefined;
  /** Whether only the results on this machine count, and not those in the lab's own shell. */
  readonly isOnMachine?: boolean;
  /** The clusters of all files that are checked together: see `checkFiles`. */
  readonly together?: JudgedObjects;
  /** The version of Kubernetes on which manifests are played, such as `1.35`. */
  readonly kubernetes?: string;
  /** Leaves out proxies and scenarios over time, and runs nothing on this machine. */
  readonly isLintOnly?: boolean;
  /** Also runs scripts in the given shells, and proxies whose configurations run programs. */
  readonly runsAnything?: boolean;
  /** Skips the scenarios. */
  readonly hasNoScenarios?: boolean;
  /** Leaves out the edits that fix findings. */
  readonly hasNoFixes?: boolean;
  /** The seed for the scenarios over time; default 1. */
  readonly seed?: number;
  /** With a running proxy: the addresses for its backends, and its gRPC address. */
  readonly runningProxy?: RunningProxySettings;
  /** Called before anything from a file, a command or a URL is run, with one text for each. */
  onRun?(what: readonly string[]): void;
  /** Reports the current step in a few words. */
  onProgress?(doing: string): void;
}

/** The contract that is checked. */
export function contractOf({ contract = "serving" }: CheckSettings): CheckContract {
  return contract;
}

/** Throws a TypeError for a value that would otherwise switch parts of a check off without a word. */
export function validateSettings({
  contract = "serving",
  role = "readiness",
  timeoutMs = 1,
}: Pick<CheckSettings, "contract" | "role" | "timeoutMs">): void {
  const requireOneOf = (name: string, value: string, allowed: readonly string[]) => {
    if (allowed.includes(value)) return;
    throw new TypeError(`${name} must be one of ${allowed.join(", ")}, not "${value}"`);
  };
  requireOneOf("contract", contract, ["serving", "leader", "synced"]);
  requireOneOf("role", role, ["readiness", "liveness", "startup", "waiter"]);
  if (!(timeoutMs > 0)) throw new TypeError(`timeoutMs must be above 0, not ${timeoutMs}`);
}

/** The settings of `checkFile`, `checkCommand` and `checkUrl`. */
export const checkSettingTable: OptionTable<CheckSettings> = {
  clock: true,
  random: true,
  lncli: true,
  shells: true,
  env: true,
  ports: { rest: true, rpc: true },
  waiterLimitMs: true,
  patience: true,
  concurrency: true,
  signal: true,
  contract: true,
  role: true,
  kind: true,
  timeoutMs: true,
  kubernetes: true,
  readFile: true,
  together: true,
  isOnMachine: true,
  isLintOnly: true,
  runsAnything: true,
  hasNoScenarios: true,
  hasNoFixes: true,
  seed: true,
  runningProxy: {
    nodes: { host: true, grpcPort: true, restPort: true },
    grpc: { host: true, port: true },
  },
  onRun: true,
  onProgress: true,
};
