import { goJoinPath, goReadError } from "@leaderlab/golang";
import { nearest } from "@leaderlab/options";
import { configTexts, simulationTexts } from "../errors/config-texts.ts";
import { flagTexts } from "../errors/flag-texts.ts";
import { subsystems } from "../log/debug-level.ts";
import type { LogLevel } from "../log/log.ts";
import { cleanAndExpandPath } from "./clean-path.ts";
import { ConfigError } from "./config-error.ts";
import type { FlagRow } from "./flag-row.ts";
import type { FlagSettings } from "./flag-settings.ts";
import { FlagValues } from "./flag-values.ts";
import { FlagError, type ParsedFlags, parseFlags } from "./go-flags.ts";
import { ConfError, readLndConf } from "./lnd-conf.ts";
import { buildLndConfig, type ResolvedLndConfig } from "./lnd-config.ts";
import type { LndEnvironment } from "./lnd-environment.ts";
import { flagsOfLeaderGuide, lndFlagRows, lndFlags, lookUpLndFlags } from "./lnd-flags.ts";
import { lndHelp } from "./lnd-help.ts";
import { versionText } from "./lnd-release.ts";
import { readRelease } from "./read-release.ts";
import { resolveDefault } from "./resolve-default.ts";
import { type ConfigOutput, validateConfig } from "./validate-config.ts";

/** A line of lnd's log, without its time. */
export interface LogLine {
  readonly level: LogLevel;
  readonly subsystem: string;
  readonly text: string;
}

/** A valid command line. */
export interface AcceptedConfig {
  readonly outcome: "config";
  readonly config: ResolvedLndConfig;
  /** Lines that lnd prints to stdout before its log. */
  readonly stdout: readonly string[];
  /** What lnd logs while it reads its configuration. */
  readonly log: readonly LogLine[];
  /** One for each point that lnd would refuse. None with `--sim.strict`. */
  readonly warnings: readonly string[];
  /** One for each given flag that has no effect here. */
  readonly notices: readonly string[];
}

/** A command line after which lnd exits at once: invalid, or a request for help or the version. */
export interface ConfigExit {
  readonly outcome: "exit";
  readonly exitCode: 0 | 1;
  /** Without line ends. The log's lines go to stdout too, after these. */
  readonly stdout: readonly string[];
  readonly stderr: readonly string[];
  readonly log: readonly LogLine[];
  /** What lnd does not say: the flag that a mistyped one was meant to be. */
  readonly hint?: string;
}

/** The result of a command line and an lnd.conf. */
export type LndConfigOutcome = AcceptedConfig | ConfigExit;

/**
 * Reads lnd's command line, without the program's name, and the lnd.conf that it refers to: the file overrides
 * defaults, the command line overrides the file. Never throws because of user input.
 *
 * The guide's old names of two flags are accepted and the network may be missing, with one warning each; with
 * `--sim.strict` they are refused with lnd's texts. Mirrors: lnd LoadConfig.
 */
export function loadLndConfig(
  argv: readonly string[],
  environment: LndEnvironment,
): LndConfigOutcome {
  const said = new Said();
  try {
    return readConfig(argv, environment, said);
  } catch (error) {
    if (error instanceof FlagError) {
      // go-flags prints it, and lnd again.
      const stderr = [error.message, configTexts.failedToLoad(error.message)];
      return { outcome: "exit", exitCode: 1, stdout: [], stderr, log: [], ...hintAt(error, argv) };
    }
    if (error instanceof ConfError || error instanceof ConfigError) {
      return refusal(error, environment, said);
    }
    throw error;
  }
}

function hintAt({ message }: FlagError, argv: readonly string[]): Pick<ConfigExit, "hint"> {
  if (argv.includes("--sim.strict")) return {};
  const [, name] = /^unknown flag `(.+)'$/.exec(message) ?? [];
  const names = lndFlagRows.map((row) => row.name);
  const meant = name === undefined ? undefined : nearest(name, names);
  return meant === undefined || meant === name ? {} : { hint: `did you mean --${meant}?` };
}

/** lnd's output so far. */
class Said implements ConfigOutput {
  readonly stdout: string[] = [];
  readonly lines: LogLine[] = [];

  print(line: string): void {
    this.stdout.push(line);
  }

  log(level: LogLevel, text: string): void {
    this.lines.push({ level, subsystem: "LTND", text });
  }
}

function readConfig(
  argv: readonly string[],
  environment: LndEnvironment,
  said: Said,
): LndConfigOutcome {
  const flags = readFlags(argv, asksForStrict(argv));
  if (flags.wantsHelp) return exitWith(lndHelp(environment));
  const ofFlags = valuesOf([flags.settings], environment);
  if (ofFlags.get("version")) {
    const version = versionText(readRelease(ofFlags, environment));
    return exitWith(`${environment.programName} version ${version}`);
  }
  const file = readConfFile(ofFlags, environment);
  const values = valuesOf([flags.settings, file.settings], environment);
  const strict = values.get("sim.strict");
  // Only now is it known whether the file sets strict; the guide's old names are then refused.
  if (strict) readFlags(argv, true);
  const testFlags = givenFlags(values, "testBuild");
  if (strict && testFlags[0]) throw new FlagError(flagTexts.unknownFlag(testFlags[0]));
  if (values.get("debuglevel") === "show") {
    return exitWith(`Supported subsystems [${subsystems.join(" ")}]`);
  }
  const checked = validateConfig(values, environment, { strict, output: said });
  if (file.problem !== undefined) said.log("WRN", file.problem);
  logDeprecations(values, said);
  const assumed = checked.isNetworkAssumed ? [simulationTexts.assumedNetwork] : [];
  return {
    outcome: "config",
    config: buildLndConfig(values, checked, environment),
    stdout: said.stdout,
    log: said.lines,
    warnings: strict
      ? []
      : [...guideWarnings(argv), ...assumed, ...testFlags.map(simulationTexts.testBuildFlag)],
    notices: givenFlags(values, "accepted").map(simulationTexts.noEffect),
  };
}

function valuesOf(layers: readonly FlagSettings[], environment: LndEnvironment): FlagValues {
  return new FlagValues(layers, (row) => resolveDefault(row, environment));
}

function readFlags(argv: readonly string[], strict: boolean): ParsedFlags {
  return parseFlags(argv, lookUpLndFlags({ allowGuideSpellings: !strict }));
}

/** Whether the command line sets strict, which must be known before it is parsed. */
function asksForStrict(argv: readonly string[]): boolean {
  return beforeDoubleDash(argv).includes("--sim.strict");
}

function beforeDoubleDash(argv: readonly string[]): readonly string[] {
  const end = argv.indexOf("--");
  return end < 0 ? argv : argv.slice(0, end);
}

/** One warning for each of the guide's old names that was used, in the guide's order. */
function guideWarnings(argv: readonly string[]): readonly string[] {
  const isWritten = (name: string) =>
    beforeDoubleDash(argv).some((one) => one === `--${name}` || one.startsWith(`--${name}=`));
  return [...flagsOfLeaderGuide]
    .filter(([written]) => isWritten(written))
    .map(([written, name]) => simulationTexts.guideSpelling(written, name));
}

interface ConfFile {
  readonly settings: FlagSettings;
  /** Why it could not be read, which does not prevent the start. */
  readonly problem: string | undefined;
}

/** The file that the command line names, which must exist, or the one in lnd's folder, which may be missing. */
function readConfFile(values: FlagValues, environment: LndEnvironment): ConfFile {
  const lndDir = cleanAndExpandPath(values.get("lnddir"), environment);
  const defaultDir = environment.appDir("lnd");
  const defaultPath = goJoinPath(defaultDir, "lnd.conf");
  let path = cleanAndExpandPath(values.get("configfile"), environment);
  if (path !== defaultPath) {
    if (!environment.fileExists(path)) throw new ConfigError(configTexts.noConfigFile(path));
  } else if (lndDir !== defaultDir) {
    path = goJoinPath(lndDir, "lnd.conf");
  }
  let text: string;
  try {
    text = environment.readTextFile(path);
  } catch (error) {
    if (error instanceof ConfigError) throw error;
    return { settings: new Map(), problem: goReadError(path, error) };
  }
  return { settings: readLndConf(path, text, lndFlags), problem: undefined };
}

function logDeprecations(values: FlagValues, said: Said): void {
  for (const name of givenFlags(values, "hidden")) {
    said.log("WRN", `Config '${name}' is deprecated, please remove it`);
  }
}

function givenFlags(values: FlagValues, effect: FlagRow["effect"]): readonly string[] {
  const set = values.namesSet();
  return lndFlagRows
    .filter((row) => row.effect === effect && set.has(row.name))
    .map((row) => row.name);
}

function exitWith(text: string): ConfigExit {
  return { outcome: "exit", exitCode: 0, stdout: [text], stderr: [], log: [] };
}

function refusal(
  error: ConfError | ConfigError,
  environment: LndEnvironment,
  said: Said,
): ConfigExit {
  const stderr: string[] = [];
  if (error instanceof ConfigError && error.isUsage) {
    const usage = configTexts.incorrectUsage(environment.programName);
    stderr.push(usage);
    said.log("WRN", `Incorrect usage: ${usage}`);
  }
  if (error instanceof ConfigError && error.isLogged) {
    said.log("WRN", `Error validating config: ${error.message}`);
  }
  stderr.push(configTexts.failedToLoad(error.message));
  return { outcome: "exit", exitCode: 1, stdout: said.stdout, stderr, log: said.lines };
}
