import { goJoinPath, goReadError } from "@leaderlab/golang";
import { configTexts, simulationTexts } from "../errors/config-texts.ts";
import { flagTexts } from "../errors/flag-texts.ts";
import { listSubsystems } from "../log/debug-level.ts";
import type { LogLevel } from "../log/log.ts";
import { hasChange } from "../versions/version-changes.ts";
import { cleanAndExpandPath } from "./clean-path.ts";
import { ConfigError } from "./config-error.ts";
import type { FlagRow } from "./flag-row.ts";
import type { FlagSettings } from "./flag-settings.ts";
import { FlagValues } from "./flag-values.ts";
import { FlagError, type ParsedFlags, parseFlags } from "./go-flags.ts";
import { versionText } from "./lnd-build.ts";
import { ConfError, findSimVersion, readLndConf } from "./lnd-conf.ts";
import { buildLndConfig, type LndConfig } from "./lnd-config.ts";
import type { LndEnvironment } from "./lnd-environment.ts";
import { allFlagRows, leaderGuideSpellings } from "./lnd-flags.ts";
import { lndHelp } from "./lnd-help.ts";
import { type LndRelease, latestRelease } from "./lnd-release.ts";
import { readRelease } from "./read-release.ts";
import {
  correctFlag,
  explainMissingFlag,
  getReleaseFlags,
  lookUpLndFlags,
} from "./release-flags.ts";
import { resolveDefault } from "./resolve-default.ts";
import { listRefusals } from "./unsimulated-flags.ts";
import { type ConfigOutput, validateConfig } from "./validate-config.ts";

/** A line of lnd's log, without its timestamp. */
export interface LogLine {
  readonly level: LogLevel;
  readonly subsystem: string;
  readonly text: string;
}

/** The result of parsing a valid command line. */
export interface AcceptedConfig {
  readonly outcome: "config";
  readonly config: LndConfig;
  /** Lines that lnd prints to stdout before its log. */
  readonly stdout: readonly string[];
  /** Lines that lnd logs while it loads its configuration. */
  readonly log: readonly LogLine[];
  /** A warning for each setting that a real lnd would reject. Always empty with `--sim.strict`. */
  readonly warnings: readonly string[];
  /** A notice for each flag that was set but has no effect here. */
  readonly notices: readonly string[];
  /** A message for each flag that lnd loads, but with which a simulated node must not run. */
  readonly refusals: readonly string[];
}

/** The result of a command line that makes lnd exit at once: an error, `--help` or `--version`. */
export interface ConfigExit {
  readonly outcome: "exit";
  readonly exitCode: 0 | 1;
  /** Lines for stdout, without line endings. The lines of `log` are printed after these. */
  readonly stdout: readonly string[];
  readonly stderr: readonly string[];
  readonly log: readonly LogLine[];
  /** A suggestion for a mistyped flag, a flag of another release, or the encoding of lnd.conf. A real lnd gives none. */
  readonly hint?: string;
}

/** The result of parsing a command line and an lnd.conf. */
export type LndConfigOutcome = AcceptedConfig | ConfigExit;

/**
 * Parses lnd's command line (without the program name) and the lnd.conf that it refers to. The
 * command line overrides the file, which overrides the defaults. Never throws for invalid input.
 *
 * A missing network, and the two misspelled flags in lnd's leader election guide, each cause a
 * warning. With `--sim.strict` they fail as in lnd. Mirrors: lnd LoadConfig.
 */
export function loadLndConfig(
  argv: readonly string[],
  environment: LndEnvironment,
): LndConfigOutcome {
  const output = new CollectedOutput();
  try {
    return readConfig(argv, environment, output);
  } catch (error) {
    if (error instanceof FlagError) {
      // The message appears twice: go-flags prints it, and then lnd does.
      const stderr = [error.message, configTexts.failedToLoad(error.message)];
      return {
        outcome: "exit",
        exitCode: 1,
        stdout: [],
        stderr,
        log: [],
        ...suggestFlag(error, argv, output.release),
      };
    }
    if (error instanceof ConfError || error instanceof ConfigError) {
      return {
        ...toErrorExit(error, environment, output),
        ...suggestFlag(error, argv, output.release),
        ...(error instanceof ConfError && suggestEncoding(output.confText, argv)),
      };
    }
    throw error;
  }
}

/** Turns a configuration with `refusals` into an exit. Whoever runs a simulated node calls this. */
export function applyRefusals(outcome: LndConfigOutcome): LndConfigOutcome {
  if (outcome.outcome === "exit" || outcome.refusals.length === 0) return outcome;
  const stderr = [outcome.refusals.join(" ")];
  return { outcome: "exit", exitCode: 1, stdout: [], stderr, log: [] };
}

function suggestFlag(
  { message }: Error,
  argv: readonly string[],
  release: LndRelease,
): Pick<ConfigExit, "hint"> {
  if (argv.includes("--sim.strict")) return {};
  const [, name] = /^unknown flag `(.+)'$/.exec(message) ?? [];
  const option = name ?? /: unknown option: (.+)$/.exec(message)?.[1] ?? "";
  const absence = explainMissingFlag(option, release);
  if (absence !== undefined) {
    return { hint: `--${option} ${absence}, and this node simulates ${release.version}` };
  }
  const meant = name === undefined ? undefined : correctFlag(name, getReleaseFlags(release).rows);
  return meant === undefined ? {} : { hint: `did you mean --${meant}?` };
}

/** Like lnd, the parser does not skip a byte order mark, and reads UTF-16 as text with NUL bytes. */
function suggestEncoding(confText: string, argv: readonly string[]): Pick<ConfigExit, "hint"> {
  const isMisread = confText.startsWith("\ufeff") || confText.includes("\0");
  return isMisread && !hasStrictFlag(argv)
    ? { hint: "lnd cannot read this file's encoding; save it as UTF-8 without a byte order mark" }
    : {};
}

/** Collects what lnd prints and logs. */
class CollectedOutput implements ConfigOutput {
  readonly stdout: string[] = [];
  readonly lines: LogLine[] = [];
  /** The release to simulate, as far as it is known. */
  release: LndRelease = latestRelease;
  /** The text of lnd.conf, once it has been read. */
  confText = "";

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
  output: CollectedOutput,
): LndConfigOutcome {
  // The release determines which flags exist, so look for it among the flags of all releases.
  const flags = readFlags(argv, hasStrictFlag(argv), allFlagRows);
  const commandLine = toFlagValues([flags.settings], environment, latestRelease);
  const exitsEarly = flags.wantsHelp || commandLine.get("version");
  const source = exitsEarly ? noConfFile : readConfFile(commandLine, environment);
  output.confText = source.text;
  const version = commandLine.get("sim.version") || findSimVersion(source.path, source.text);
  const release = readRelease(version, environment);
  output.release = release;
  const { rows } = getReleaseFlags(release);
  readFlags(argv, false, rows);
  if (flags.wantsHelp) return exitWith(lndHelp(environment, release));
  if (exitsEarly) return exitWith(`${environment.programName} version ${versionText(release)}`);
  const file = parseConfFile(source, release);
  const values = toFlagValues([flags.settings, file.settings], environment, release);
  const strict = values.get("sim.strict");
  // lnd.conf may have turned on strict mode, so parse again to reject the guide's spellings.
  if (strict) readFlags(argv, true, rows);
  const testFlags = listSetFlags(values, "testBuild");
  if (strict && testFlags[0]) throw new FlagError(flagTexts.unknownFlag(testFlags[0]));
  if (values.get("debuglevel") === "show") {
    return exitWith(`Supported subsystems [${listSubsystems(release).join(" ")}]`);
  }
  const validated = validateConfig(values, environment, { strict, output });
  if (file.problem !== undefined) output.log("WRN", file.problem);
  logDeprecations(values, output);
  const networkWarnings = validated.isNetworkAssumed ? [simulationTexts.assumedNetwork] : [];
  return {
    outcome: "config",
    config: buildLndConfig(values, validated, environment),
    stdout: output.stdout,
    log: output.lines,
    warnings: strict
      ? []
      : [
          ...guideWarnings(argv),
          ...networkWarnings,
          ...testFlags.map(simulationTexts.testBuildFlag),
        ],
    notices: listSetFlags(values, "accepted").map(simulationTexts.noEffect),
    refusals: listRefusals(values),
  };
}

function toFlagValues(
  layers: readonly FlagSettings[],
  environment: LndEnvironment,
  release: LndRelease,
): FlagValues {
  return new FlagValues(layers, (row) => resolveDefault(row, environment), release);
}

function readFlags(
  argv: readonly string[],
  strict: boolean,
  rows: readonly FlagRow[],
): ParsedFlags {
  return parseFlags(argv, lookUpLndFlags({ allowGuideSpellings: !strict, rows }));
}

/** Returns whether the command line has `--sim.strict`, which must be known before parsing it. */
function hasStrictFlag(argv: readonly string[]): boolean {
  return beforeDoubleDash(argv).includes("--sim.strict");
}

function beforeDoubleDash(argv: readonly string[]): readonly string[] {
  const end = argv.indexOf("--");
  return end < 0 ? argv : argv.slice(0, end);
}

/** Returns a warning for each flag that was spelled as in lnd's leader election guide. */
function guideWarnings(argv: readonly string[]): readonly string[] {
  const isPresent = (name: string) =>
    beforeDoubleDash(argv).some((item) => item === `--${name}` || item.startsWith(`--${name}=`));
  return [...leaderGuideSpellings]
    .filter(([spelling]) => isPresent(spelling))
    .map(([spelling, name]) => simulationTexts.guideSpelling(spelling, name));
}

interface ConfFile {
  readonly path: string;
  readonly text: string;
  /** Why the file could not be read. lnd logs this and starts anyway. */
  readonly problem: string | undefined;
}

const noConfFile: ConfFile = { path: "", text: "", problem: undefined };

/** Reads `--configfile`, which must exist, or else the optional lnd.conf in lnd's folder. */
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
  try {
    return { path, text: environment.readTextFile(path), problem: undefined };
  } catch (error) {
    if (error instanceof ConfigError) throw error;
    return { path, text: "", problem: goReadError(path, error) };
  }
}

function parseConfFile({ path, text, problem: readProblem }: ConfFile, release: LndRelease) {
  let problem = readProblem;
  const warn = (message: string) => {
    problem = message;
  };
  const onUnknownSection = hasChange(release, "unknownSection") ? undefined : warn;
  const settings = readLndConf(path, text, getReleaseFlags(release).root, onUnknownSection);
  return { settings, problem };
}

function logDeprecations(values: FlagValues, output: CollectedOutput): void {
  for (const name of listSetFlags(values, "hidden")) {
    output.log("WRN", `Config '${name}' is deprecated, please remove it`);
  }
}

function listSetFlags(values: FlagValues, effect: FlagRow["effect"]): readonly string[] {
  const setNames = values.namesSet();
  return getReleaseFlags(values.release)
    .rows.filter((row) => row.effect === effect && setNames.has(row.name))
    .map((row) => row.name);
}

function exitWith(text: string): ConfigExit {
  return { outcome: "exit", exitCode: 0, stdout: [text], stderr: [], log: [] };
}

function toErrorExit(
  error: ConfError | ConfigError,
  environment: LndEnvironment,
  output: CollectedOutput,
): ConfigExit {
  const stderr: string[] = [];
  if (error instanceof ConfigError && error.showsUsageHint) {
    const usage = configTexts.incorrectUsage(environment.programName);
    stderr.push(usage);
    output.log("WRN", `Incorrect usage: ${usage}`);
  }
  if (error instanceof ConfigError && error.isLogged) {
    output.log("WRN", `Error validating config: ${error.message}`);
  }
  stderr.push(configTexts.failedToLoad(error.message));
  return { outcome: "exit", exitCode: 1, stdout: output.stdout, stderr, log: output.lines };
}
