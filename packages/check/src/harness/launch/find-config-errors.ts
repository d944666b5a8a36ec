import { createFakeEnvironment, loadLndConfig } from "@leaderlab/lnd-sim";
import { hasPlaceholder } from "../../model/deployment/launch.ts";
import type { ConfEntry, ConfigError } from "../../model/deployment/lnd-settings.ts";
import { findLastEntry } from "../../model/deployment/lnd-settings.ts";
import type { Position } from "../../model/finding.ts";
import { blankLines, type ConfFile, type Flag, readConfEntries } from "./read-options.ts";

/** A node's command line and configuration file. */
export interface NodeInput {
  readonly flags: readonly Flag[];
  readonly conf: ConfFile | undefined;
  /** The `--sim.version` flag for its image, if any. */
  readonly versionFlags: readonly string[];
  /** Whether it has no other options, so that missing and conflicting ones can be reported too. */
  readonly isComplete: boolean;
  readonly mayHaveHiddenConf: boolean;
  readonly entries: readonly ConfEntry[];
  readonly position: Position;
}

const confPath = "/lnd.conf";
const maxRefusals = 20;

/** Runs lnd's configuration loader. Returns its error message, if any. */
export function loadConfig(args: readonly string[], conf = ""): string | undefined {
  const environment = createFakeEnvironment({ files: { [confPath]: conf } });
  const outcome = loadLndConfig([`--configfile=${confPath}`, ...args], {
    ...environment,
    fileExists: () => true,
  });
  if (outcome.outcome === "config" || outcome.exitCode === 0) return undefined;
  return outcome.stderr.at(-1)?.replace(/^failed to load config: /, "");
}

/**
 * Passes a node's options to lnd's own loader, and returns what it refuses. lnd stops at the first
 * mistake, so each one is removed before the next attempt.
 */
export function findConfigErrors(input: NodeInput): readonly ConfigError[] {
  const { conf, versionFlags, isComplete, position } = input;
  const flags = input.flags.filter(({ entry }) => entry.name !== "configfile");
  const configErrors = [
    ...flags.flatMap((flag) => checkFlag(flag, versionFlags)),
    ...(conf ? checkConf(conf, versionFlags) : []),
  ];
  const args = flags.flatMap(({ words }) => words);
  if (configErrors.length > 0) return configErrors;
  const refusedValue = findRefusedValue(input);
  if (refusedValue !== undefined) return [refusedValue];
  if (!isComplete) return [];
  const message = hasPlaceholder(`${args.join(" ")} ${conf?.text}`)
    ? checkEtcdHost(input)
    : loadConfig([...versionFlags, ...args], conf?.text);
  if (message === undefined) return [];
  const isSecret = conf?.locate([0, 0]).isSecret === true;
  const mayBeSetElsewhere = input.mayHaveHiddenConf && message.endsWith("must be set");
  return [{ message, position, isSecret, mayBeSetElsewhere }];
}

/** Matches the errors that an option which was not read could remove. */
const curableError =
  /must be (?:set|specified$|enabled)|without|bolt backend|credentials|channel size|backoff|real hops/;

/** Finds a value that lnd refuses whatever the options that are not in the files may be. */
function findRefusedValue({
  entries,
  versionFlags,
  isComplete,
}: NodeInput): ConfigError | undefined {
  const isReplaced = (entry: ConfEntry) =>
    !entry.isFlag && entries.some(({ name, isFlag }) => isFlag && name === entry.name);
  const known = entries.filter(
    (entry) =>
      !hasPlaceholder(entry.name + entry.value) &&
      !isReplaced(entry) &&
      entry.name !== "configfile",
  );
  const load = (options: readonly ConfEntry[]) => {
    const lines = options.map(({ name, value }) => `${name}=${value}`);
    return loadConfig(
      versionFlags,
      ["db.postgres.dsn=unread", "db.etcd.host=unread", ...lines].join("\n"),
    );
  };
  const message = load(known);
  if (message === undefined || message.startsWith(confPath) || curableError.test(message))
    return undefined;
  const entry = known.findLast((item) => load(known.filter((other) => other !== item)) !== message);
  // An empty value may be a blank that something outside the files fills in.
  if (entry === undefined || (entry.value === "" && !isComplete)) return undefined;
  return { message, position: entry.position, isSecret: entry.isSecret === true };
}

/** Looks for a missing etcd host among options whose values are not all known. Another option's value cannot supply it. */
function checkEtcdHost({ entries, conf }: NodeInput): string | undefined {
  const hasUnknownLine = conf?.text
    .split("\n")
    .some((line) => /^[ \t]*[^#;\s]/.test(line) && hasPlaceholder(line.split("=")[0] ?? ""));
  const isSet = entries.some(({ name }) => /^db\.etcd\.(?:host|embedded)$/.test(name));
  const isEtcd = findLastEntry(entries, "db.backend")?.value === "etcd";
  return isEtcd && !isSet && !hasUnknownLine ? loadConfig(["--db.backend=etcd"]) : undefined;
}

function checkFlag(
  { entry, words }: Flag,
  versionFlags: readonly string[],
): readonly ConfigError[] {
  if (hasPlaceholder(entry.name)) return [];
  const message = loadConfig(["--sim.strict", ...versionFlags, ...words]) ?? "";
  const position = entry.namePosition;
  if (message.startsWith("unknown flag"))
    return [{ message, position, isSecret: false, unknownOption: entry }];
  const isInvalid = /^(?:invalid argument for flag|bool flag|expected argument|Invalid value)/.test(
    message,
  );
  return isInvalid && !hasPlaceholder(entry.value) ? [{ message, position, isSecret: false }] : [];
}

function checkConf(conf: ConfFile, versionFlags: readonly string[]): readonly ConfigError[] {
  const configErrors: ConfigError[] = [];
  const entries = readConfEntries(conf);
  let text = conf.text;
  for (
    let attempt = 0;
    attempt < 10 * maxRefusals && configErrors.length < maxRefusals;
    attempt++
  ) {
    const error = loadConfig(versionFlags, text) ?? "";
    const lines = text.split("\n");
    const section = /^could not find option group `(.*)'$/.exec(error)?.[1];
    const [, lineNumber, message = error] = /^\/lnd\.conf:(\d+): (.*)$/s.exec(error) ?? [];
    const index =
      section === undefined
        ? Number(lineNumber) - 1
        : lines.findIndex((item) => item.trim().slice(1, -1).trim() === section);
    const line = lines[index];
    if (line === undefined) break;
    const from = lines
      .slice(0, index)
      .reduce((sum, item) => sum + item.length + 1, line.search(/\S/));
    const name = /^unknown option: (.*)$/.exec(message)?.[1];
    const unknownOption = entries.find((entry) => entry.name === name);
    const location = conf.locate([from, from + (name ?? line.trim()).length]);
    if (!hasPlaceholder(name ?? line)) {
      configErrors.push({
        message,
        ...location,
        ...(unknownOption && { unknownOption }),
        ...(section !== undefined && { unknownSection: section }),
      });
    }
    // The options of an unknown section go with it.
    const nextHeading = lines.findIndex((item, at) => at > index && item.trim().startsWith("["));
    const end = section === undefined ? index + 1 : nextHeading < 0 ? lines.length : nextHeading;
    text = blankLines(text, (_item, at) => at >= index && at < end);
  }
  return configErrors;
}
