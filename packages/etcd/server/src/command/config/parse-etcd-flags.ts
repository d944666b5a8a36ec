import { goQuote } from "@leaderlab/golang";
import { configTexts } from "../../common/config-texts.ts";
import { FlagError } from "../../common/flag-error.ts";
import type { ServerLog } from "../log/server-log.ts";
import { buildConfig } from "./build-config.ts";
import { checkControl } from "./check-control.ts";
import { checkMembers } from "./check-members.ts";
import { deprecations } from "./deprecations.ts";
import type { EtcdConfig } from "./etcd-config.ts";
import { flagTable } from "./flag-table.ts";
import type { FlagValue } from "./flag-value.ts";
import { flagKinds, flagsFromEnvironment, type Variables } from "./flags-from-environment.ts";
import { parseGoFlags } from "./go-flags.ts";
import { Settings } from "./settings.ts";
import { checkGateFlags, checkRenamedFlags, validateSettings } from "./validate.ts";

/**
 * The action that the command line selects: run the server, or print the version or the help text.
 */
export type EtcdCommand =
  | { readonly kind: "version" }
  | { readonly kind: "help" }
  | {
      readonly kind: "serve";
      readonly config: EtcdConfig;
      readonly settings: Settings;
      /** The given flags that have no effect in leaderlab. */
      readonly ignoredFlags: readonly string[];
    };

/** Subcommands of the real etcd binary that are not simulated. */
const subcommands = ["gateway", "grpc-proxy"];

/** The dependencies of `parseEtcdFlags`. */
export interface EtcdEnvironment {
  readonly variables: Variables;
  /** Receives warnings. It is configured as soon as the logging flags are parsed. */
  readonly serverLog: ServerLog;
}

/**
 * Parses etcd's command line and ETCD_* variables. A configuration file, if given, replaces both.
 * Throws FlagError with etcd's message. Mirrors: etcd etcdmain config.parse.
 */
export async function parseEtcdFlags(
  argv: readonly string[],
  { variables, serverLog }: EtcdEnvironment,
): Promise<EtcdCommand> {
  const [subcommand = ""] = argv;
  if (subcommands.includes(subcommand)) throw new FlagError(configTexts.notSimulated(subcommand));
  const { flags, rest, isHelp } = parseGoFlags(argv, (name) => flagKinds.get(name));
  if (isHelp) return { kind: "help" };
  if (rest[0] !== undefined) throw new FlagError(configTexts.notAFlag(goQuote(rest[0])));
  const flagValues = new Map(flags.map((flag) => [flag.name, flag.value]));
  if (flagValues.get("version") === true) return { kind: "version" };
  const file = String(flagValues.get("config-file") || variables["ETCD_CONFIG_FILE"] || "");
  const settings =
    file === ""
      ? fromCommandLine(flagValues, variables, serverLog)
      : await fromFile(file, serverLog);
  rejectUnsupportedFlags(settings);
  checkMembers(settings);
  checkControl(settings);
  return {
    kind: "serve",
    config: buildConfig(settings),
    settings,
    ignoredFlags: ignoredFlags(settings),
  };
}

function fromCommandLine(
  flagValues: ReadonlyMap<string, FlagValue>,
  variables: Variables,
  serverLog: ServerLog,
): Settings {
  const environmentValues = flagsFromEnvironment(
    variables,
    new Set(flagValues.keys()),
    serverLog.log,
  );
  const values = new Map([...environmentValues, ...flagValues]);
  const settings = new Settings(values, new Set(values.keys()));
  checkGateFlags(settings);
  const fallback = settings.text("discovery-fallback");
  if (fallback === "proxy") throw new FlagError(configTexts.proxyFallback(goQuote(fallback)));
  checkRenamedFlags(settings);
  serverLog.configure(settings);
  const validationError = catchFlagError(() =>
    validateSettings({ settings, log: serverLog.log, isFile: false }),
  );
  checkWarningDurations(settings, serverLog);
  warnAboutDeprecatedFlags(settings, serverLog);
  if (validationError !== undefined) throw validationError;
  return settings;
}

/**
 * Reads the settings from a file. If it is invalid, the error is logged with the default log
 * settings.
 */
async function fromFile(path: string, serverLog: ServerLog): Promise<Settings> {
  const { readConfigFile } = await import("./config-file.ts");
  const settings = readConfigFile(path);
  checkGateFlags(settings);
  checkRenamedFlags(settings);
  serverLog.configure(settings);
  const validationError = catchFlagError(() =>
    validateSettings({ settings, log: serverLog.log, isFile: true }),
  );
  if (validationError !== undefined) {
    serverLog.close();
    throw validationError;
  }
  serverLog.log("info", configTexts.fileLoaded, { path });
  checkWarningDurations(settings, serverLog);
  warnAboutDeprecatedFlags(settings, serverLog);
  return settings;
}

function catchFlagError(check: () => void): FlagError | undefined {
  try {
    check();
    return undefined;
  } catch (error) {
    if (error instanceof FlagError) return error;
    throw error;
  }
}

function checkWarningDurations(settings: Settings, { log }: ServerLog): void {
  const isSet = (name: string) => settings.has(name) && settings.number(name) !== 0;
  if (!isSet("experimental-warning-unary-request-duration")) return;
  if (isSet("warning-unary-request-duration"))
    throw new FlagError(configTexts.bothWarningDurations);
  log("warn", configTexts.oldWarningDuration);
}

function warnAboutDeprecatedFlags({ explicit }: Settings, { log }: ServerLog): void {
  for (const [name, text] of deprecations) if (explicit.has(name)) log("warn", text);
}

/** Rejects flags that cannot be ignored safely, because clients would notice the difference. */
function rejectUnsupportedFlags(settings: Settings): void {
  for (const [name, , , effect] of flagTable) {
    if (effect !== "refused" || !settings.has(name)) continue;
    const value = settings.text(name);
    if (value === "" || value === "false") continue;
    throw new FlagError(configTexts.notSimulated(`--${name}`));
  }
}

function ignoredFlags(settings: Settings): string[] {
  return flagTable
    .filter(([name, , , effect]) => effect === "noEffect" && settings.has(name))
    .map(([name]) => `--${name}`);
}
