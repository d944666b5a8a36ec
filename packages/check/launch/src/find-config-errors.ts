import {
  type ConfEntry,
  type ConfigError,
  type DeclaredNode,
  enablesElection,
  findLastEntry,
  hasPlaceholder,
  isEnabled,
  isIpAddress,
  isNodeOption,
  isSamePosition,
  networks,
  type Position,
} from "@leaderlab/check-model";
import {
  hasUnknownRelease,
  type NodeRelease,
  previousRelease,
} from "@leaderlab/check-model/release";
import { createFakeEnvironment, type LndRelease, loadLndConfig } from "@leaderlab/lnd-node";
import { blankLines, type ConfFile, type Flag, readConfEntries } from "./read-options.ts";
import type { Replica } from "./start-replica.ts";

/** A node's command line and configuration file. */
interface NodeInput {
  readonly flags: readonly Flag[];
  readonly conf: ConfFile | undefined;
  readonly versionFlags: readonly string[];
  /** Whether all of its options are known, so that missing and conflicting ones can be reported. */
  readonly isComplete: boolean;
  readonly mayHaveHiddenConf: boolean;
  readonly entries: readonly ConfEntry[];
  readonly position: Position;
}

const confPath = "/lnd.conf";
const maxErrors = 20;
const maxAttempts = 10 * maxErrors;

/** Runs lnd's configuration loader. Returns its error message, if any. */
export function loadConfig(args: readonly string[], conf = ""): string | undefined {
  const environment = createFakeEnvironment({ files: { [confPath]: conf } });
  const outcome = loadLndConfig([`--configfile=${confPath}`, ...args], {
    ...environment,
    fileExists: () => true,
  });
  if (outcome.outcome === "config" || outcome.exitCode === 0) return undefined;
  const message = outcome.stderr.at(-1)?.replace(/^failed to load config: /, "");
  // lnd resolves a listener's name first, and that of a container usually has a private address.
  const host = /publicly reachable interface (\S+):\d+/.exec(message ?? "")?.[1];
  return host !== undefined && /^[\w.-]+$/.test(host) && !isIpAddress(host) ? undefined : message;
}

/** Returns the flags that select a release. Without one, the latest is simulated. */
export function toVersionFlags(release: LndRelease | undefined): readonly string[] {
  return release === undefined ? [] : [`--sim.version=${release.version}`];
}

/**
 * Returns the errors that a node's release finds in its options. A node without a version gets those
 * of the previous and the latest release, and one with an unknown version gets none.
 */
export function findReleaseErrors(
  input: Omit<NodeInput, "versionFlags">,
  node: NodeRelease,
): readonly ConfigError[] {
  if (hasUnknownRelease(node)) return [];
  const find = (release?: LndRelease) =>
    findConfigErrors({ ...input, versionFlags: toVersionFlags(release) });
  if (node.release !== undefined) return find(node.release);
  const [previous, latest] = [find(previousRelease), find()];
  const isAmong = (errors: readonly ConfigError[], { position }: ConfigError) =>
    errors.some((other) => isSamePosition(other.position, position));
  return [
    ...latest.map((error) =>
      isAmong(previous, error) ? error : { ...error, releases: "since 0.22" as const },
    ),
    ...previous
      .filter((error) => !isAmong(latest, error))
      .map((error) => ({ ...error, releases: "before 0.22" as const })),
  ];
}

/**
 * Returns lnd's error for a node that selects no network, if all of its options are known. The
 * simulated loader does not raise it, because simulated nodes default to regtest.
 */
export function findMissingNetwork(
  {
    entries,
    conf,
    unverified,
    isComplete,
    mayHaveHiddenConf,
    hasUnfinishedConf,
    entrypoint,
  }: Replica,
  { hasWholeConf = false, launch }: DeclaredNode,
  position: Position,
): readonly ConfigError[] {
  const isWholeUnit = hasWholeConf && conf && entrypoint.args && unverified.length === 0;
  // If lnd runs as another user, its lnd.conf may be in that user's volume.
  const hasLndFolder =
    conf === undefined &&
    launch
      ?.processes(0)
      .main.volumes.some(({ path }) => path.endsWith("/.lnd") && !path.startsWith("/root/"));
  if (!(isComplete || isWholeUnit) || mayHaveHiddenConf || hasUnfinishedConf || hasLndFolder)
    return [];
  // Cluster settings without any chain are an excerpt, as in our guide.
  const hasChain = entries.some(({ name }) => /^(?:bitcoind?|btcd|neutrino)\./.test(name));
  const isExcerpt = !hasChain && (enablesElection(entries) || !entries.some(isNodeOption));
  const maySelect = (name: string) =>
    isEnabled({ entries }, name) || hasPlaceholder(findLastEntry(entries, name)?.value ?? "");
  if (isExcerpt || hasPlaceholderName(conf) || [...networks, "litecoin.active"].some(maySelect))
    return [];
  const advice =
    "Add --bitcoin.mainnet to its flags, or bitcoin.mainnet=true to lnd.conf. For a test network, write signet, testnet4 or regtest in place of mainnet.";
  return [{ message: "no network is selected", advice, position, isSecret: false }];
}

/**
 * Runs lnd's own loader on a node's options, and returns its errors. lnd stops at the first error,
 * so each invalid option is removed before the next attempt.
 */
function findConfigErrors(input: NodeInput): readonly ConfigError[] {
  const { conf, versionFlags, isComplete, position } = input;
  const flags = input.flags.filter(({ entry }) => entry.name !== "configfile");
  const configErrors = [
    ...flags.flatMap((flag) => checkFlag(flag, versionFlags)),
    ...(conf ? checkConf(conf, versionFlags) : []),
  ];
  const args = flags.flatMap(({ words }) => words);
  if (configErrors.length > 0) return configErrors;
  const invalidValue = findInvalidValue(input);
  if (invalidValue !== undefined) return [invalidValue];
  if (!isComplete) return [];
  const message = hasPlaceholder(`${args.join(" ")} ${conf?.text}`)
    ? checkEtcdHost(input)
    : loadConfig([...versionFlags, ...args], conf?.text);
  if (message === undefined) return [];
  const isSecret = conf?.locate([0, 0]).isSecret === true;
  const mayBeSetElsewhere = input.mayHaveHiddenConf && message.endsWith("must be set");
  return [{ message, position, isSecret, mayBeSetElsewhere }];
}

/** Matches the errors that another, unread option could resolve. */
const missingOptionError =
  /must be (?:set|specified$|enabled)|without|bolt backend|credentials|channel size|backoff|real hops/;

function findInvalidValue({
  entries,
  versionFlags,
  isComplete,
}: NodeInput): ConfigError | undefined {
  const isOverridden = (entry: ConfEntry) =>
    !entry.isFlag && entries.some(({ name, isFlag }) => isFlag && name === entry.name);
  const known = entries.filter(
    (entry) =>
      !hasPlaceholder(entry.name + entry.value) &&
      !isOverridden(entry) &&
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
  if (message === undefined || message.startsWith(confPath) || missingOptionError.test(message))
    return undefined;
  // The invalid option is the one whose removal changes the error.
  const entry = known.findLast((item) => load(known.filter((other) => other !== item)) !== message);
  // An empty value may be filled in by something outside the checked files.
  if (entry === undefined || (entry.value === "" && !isComplete)) return undefined;
  return { message, position: entry.position, isSecret: entry.isSecret === true };
}

const hasPlaceholderName = (conf: ConfFile | undefined) =>
  conf?.text
    .split("\n")
    .some((line) => /^[ \t]*[^#;\s]/.test(line) && hasPlaceholder(line.split("=")[0] ?? ""));

/** Returns lnd's error for a missing etcd host. This is certain even if some values are placeholders. */
function checkEtcdHost({ entries, conf }: NodeInput): string | undefined {
  const isSet = entries.some(({ name }) => /^db\.etcd\.(?:host|embedded)$/.test(name));
  const isEtcd = findLastEntry(entries, "db.backend")?.value === "etcd";
  return isEtcd && !isSet && !hasPlaceholderName(conf)
    ? loadConfig(["--db.backend=etcd"])
    : undefined;
}

const invalidValueError =
  /^(?:invalid argument for flag|bool flag|expected argument|Invalid value)/;

function checkFlag(
  { entry, words }: Flag,
  versionFlags: readonly string[],
): readonly ConfigError[] {
  if (hasPlaceholder(entry.name)) return [];
  const message = loadConfig(["--sim.strict", ...versionFlags, ...words]) ?? "";
  const position = entry.namePosition;
  if (message.startsWith("unknown flag"))
    return [{ message, position, isSecret: false, unknownOption: entry }];
  const isInvalid = invalidValueError.test(message);
  return isInvalid && !hasPlaceholder(entry.value) ? [{ message, position, isSecret: false }] : [];
}

function checkConf(conf: ConfFile, versionFlags: readonly string[]): readonly ConfigError[] {
  // A ConfigMap that was generated from a file keeps its byte order mark, which lnd does not skip.
  if (conf.text.startsWith("\ufeff")) {
    const message = "lnd.conf starts with a byte order mark; save it as UTF-8 without one";
    return [{ message, ...conf.locate([0, 1]) }];
  }
  const configErrors: ConfigError[] = [];
  const entries = readConfEntries(conf);
  let text = conf.text;
  for (let attempt = 0; attempt < maxAttempts && configErrors.length < maxErrors; attempt++) {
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
    const lineOffset = lines.slice(0, index).reduce((sum, item) => sum + item.length + 1, 0);
    const from = lineOffset + line.search(/\S/);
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
    // Blank out the invalid line, or all of an unknown section, and try again.
    const nextHeading = lines.findIndex((item, at) => at > index && item.trim().startsWith("["));
    const sectionEnd = nextHeading < 0 ? lines.length : nextHeading;
    const end = section === undefined ? index + 1 : sectionEnd;
    text = blankLines(text, (_item, at) => at >= index && at < end);
  }
  return configErrors;
}
