import { findLndImage, startsLnd } from "../../../harness/launch/starts-lnd.ts";
import {
  createSiblingLookup,
  type FindScript,
  readSiblingScript,
  withScriptFile,
} from "../../../harness/scripts/script-file.ts";
import type { DeclaredNode } from "../../../model/deployment/declared-node.ts";
import type { Deployment } from "../../../model/deployment/deployment.ts";
import { flagEntries } from "../../../model/deployment/flag-entries.ts";
import type { LndLaunch } from "../../../model/deployment/launch.ts";
import { type ConfEntry, detectDeclaredElection } from "../../../model/deployment/lnd-settings.ts";
import {
  createWaiter,
  isAboutLnd,
  type ParsedContainer,
} from "../../../model/deployment/parsed-probe.ts";
import type { ServiceUnit } from "../../../model/deployment/service-unit.ts";
import type { FileKind, LintSettings } from "../../../model/file-kind.ts";
import { hasLine } from "../../../model/files/has-line.ts";
import type { SourceText } from "../../../model/files/source-text.ts";
import type { Notice } from "../../../model/finding.ts";
import { baseName } from "../../../model/route/file-mount.ts";
import { readUnitCommand, readUnitEnvironment, type UnitEnvironment } from "./unit-commands.ts";
import {
  findUnmodelledSettings,
  readUnitSettings,
  type UnitSetting,
  unitTimeMs,
} from "./unit-settings.ts";

export const systemdKind: FileKind = {
  name: "systemd",
  recognises: ({ text }) => hasLine(text, /^\[Service\]\s*$/),
  read: readUnit,
};

/** Reads a service unit: the lnd that it starts, its flags, and any commands that wait for lnd. */
export function readUnit(
  source: SourceText,
  { readFile = () => undefined, listFiles }: Pick<LintSettings, "readFile" | "listFiles"> = {},
  /** Returns one host's version of an `EnvironmentFile`. Default: the shared version. */
  readHostFile = (_path: string, shared: string | undefined) => shared,
): Deployment {
  const unitFiles = withDropIns(source, readFile, listFiles);
  const settings = readUnitSettings(unitFiles);
  // A drop-in alone is not enough to tell how the unit starts.
  const isCompleteUnit = unitFiles.length > 1 || !source.file.endsWith(".conf");
  const unjudged: Notice[] = [];
  const execStart = settings.findLast(({ name }) => name === "ExecStart");
  const findSibling = createSiblingLookup(source, readFile);
  const find: FindScript = (path) => {
    const installed = locateInstalledFile(source, path, (item) => readFile(item)?.startsWith("#!"));
    return findSibling(path) ?? readSiblingScript(source, installed ?? "", readFile);
  };
  const environment = readUnitEnvironment(settings, (path) => {
    const installed = locateInstalledFile(source, path, (item) => readFile(item) !== undefined);
    return readHostFile(path, readFile(installed ?? baseName(path)));
  });
  const argv = (execStart && readUnitCommand(execStart, environment)?.argv) ?? [];
  const isLnd = startsLnd(argv, (path) => (path.startsWith("/") ? find(path)?.text : undefined));
  const waitCommands = settings.filter(({ name, value }) => {
    const concernsLnd = isAboutLnd(value) || /wait\S*lnd|lnd\S*wait/.test(value);
    const isStartHook = /^Exec(Start(Pre|Post)|Condition)$/.test(name);
    const isWaitLoop = name === "ExecStart" && !isLnd && /\b(?:while|until)\b/.test(value);
    return concernsLnd && (isStartHook || isWaitLoop);
  });

  const containers = waitCommands.flatMap((item) =>
    readWaitCommand(item, describeSetting(settings, item), { environment, unjudged, find }),
  );
  const node = execStart && readNode(execStart, settings, { environment, find, isLnd });
  return {
    containers,
    notices: [],
    unjudged,
    nodes: node === undefined ? [] : [node],
    ...(isLnd && isCompleteUnit && { unit: buildUnit(settings, node?.entries ?? []) }),
  };
}

/**
 * Finds a file that a unit refers to by its installed path. Looks next to the unit first, then
 * tries each suffix of the path, longest first, in every checked folder above the unit.
 */
function locateInstalledFile(
  { file, depth = 0 }: SourceText,
  path: string,
  exists: (path: string) => boolean | undefined,
): string | undefined {
  const names = path.split("/").filter((name) => name !== "" && name !== "..");
  const suffixes = names.map((_, index) => names.slice(index).join("/"));
  const unitDepth = file.includes(".service.d/") ? 1 : 0;
  const candidates = [
    `${"../".repeat(unitDepth)}${names.at(-1)}`,
    ...suffixes.flatMap((suffix) =>
      Array.from({ length: depth + 1 }, (_, up) => "../".repeat(up) + suffix),
    ),
  ];
  return [...new Set(candidates)].find(exists);
}

// The fallback values are systemd's defaults. A limit of 0 disables that limit.
function buildUnit(settings: readonly UnitSetting[], entries: readonly ConfEntry[]): ServiceUnit {
  const lastValue = (...names: readonly string[]) =>
    settings.findLast(({ name }) => names.includes(name))?.value;
  const parseTimeMs = (text: string | undefined, fallback: number) =>
    (text === undefined ? undefined : unitTimeMs(text)) ?? fallback;
  const type = lastValue("Type") ?? "simple";
  const listsCleanExit = (key: string) =>
    settings.some(({ name, value }) => name === key && /(?:^|\s)(?:0|SUCCESS)(?:\s|$)/.test(value));
  const afterStart = settings.filter(
    ({ name, value }) => name === "ExecStartPost" && !value.startsWith("-"),
  );
  return {
    election: detectDeclaredElection(entries),
    supervision: {
      startedWhen: /^notify/.test(type) ? "notified" : type === "forking" ? "exited" : "running",
      startLimitMs:
        parseTimeMs(lastValue("TimeoutStartSec", "TimeoutSec"), 90_000) || Number.POSITIVE_INFINITY,
      watchdogMs: parseTimeMs(lastValue("WatchdogSec"), 0) || Number.POSITIVE_INFINITY,
      restart: lastValue("Restart") ?? "no",
      ...(listsCleanExit("RestartForceExitStatus") && { restartsCleanExit: true }),
      ...(listsCleanExit("RestartPreventExitStatus") && { restartsCleanExit: false }),
      restartDelayMs: parseTimeMs(lastValue("RestartSec"), 100),
      burst: {
        starts: Number(lastValue("StartLimitBurst") ?? 5) || Number.POSITIVE_INFINITY,
        withinMs: parseTimeMs(lastValue("StartLimitIntervalSec", "StartLimitInterval"), 10_000),
      },
    },
    afterStart: afterStart.map((item) => describeSetting(settings, item)),
    positions: new Map(settings.map(({ name, position }) => [name, position])),
  };
}

function describeSetting(
  settings: readonly UnitSetting[],
  { name, position }: UnitSetting,
): string {
  const isUnique = settings.filter((item) => item.name === name).length === 1;
  return isUnique ? name : `${name}, line ${position.line}`;
}

/** Returns a unit followed by its drop-ins in systemd's order. `source` may be any of them. */
function withDropIns(
  source: SourceText,
  readFile: (path: string) => string | undefined,
  listFiles: LintSettings["listFiles"] = () => ["override.conf"],
): readonly SourceText[] {
  // Split a path such as `etc/lnd.service` or `etc/lnd.service.d/override.conf`.
  const [, folder = "", unit, dropIn] =
    /^(.*?)([^/]+\.service)(?:\.d\/([^/]+))?$/.exec(source.file) ?? [];
  if (unit === undefined) return [source];
  const up = dropIn === undefined ? "" : "../";
  const names = new Set([
    ...listFiles(`${up}${unit}.d`).filter((name) => name.endsWith(".conf")),
    ...(dropIn ? [dropIn] : []),
  ]);
  return [unit, ...[...names].sort().map((name) => `${unit}.d/${name}`)].flatMap((path) => {
    if (folder + path === source.file) return [source];
    const text = readFile(up + path);
    return text === undefined ? [] : [{ file: folder + path, text }];
  });
}

interface CommandContext {
  readonly environment: UnitEnvironment;
  /** Finds a file by its name, next to the unit. */
  readonly find: FindScript;
}

function readNode(
  execStart: UnitSetting,
  settings: readonly UnitSetting[],
  { environment, find, isLnd }: CommandContext & { readonly isLnd: boolean },
): DeclaredNode {
  const sources = [...settings.filter(({ name }) => name === "Environment"), execStart];
  const scripts = sources.map(({ text, range }) =>
    text.within(text.text.slice(...range), range[0], () => undefined),
  );
  // Specifiers such as %H differ between machines.
  const entries = flagEntries(scripts, (value) => /%[HliImn]|\$\{?HOSTNAME/.test(value));
  const words = readUnitCommand(execStart, environment)?.argv ?? [];
  if (!isLnd) return { subject: "ExecStart", isUnit: true, entries };
  // With `docker run … IMAGE FLAGS`, lnd's flags follow the image.
  const imageIndex = findLndImage(words);
  const argv = imageIndex === undefined ? words : ["lnd", ...words.slice(imageIndex + 1)];
  const readFile = (path: string) => {
    const text = find(path);
    return text && (/\.(?:conf|sh|env)$/.test(path) || text.text.startsWith("#!"))
      ? { text }
      : undefined;
  };
  const main = {
    ...environment,
    env: new Map([
      ["CREDENTIALS_DIRECTORY", "/run/credentials"],
      ["RUNTIME_DIRECTORY", "/run/lnd"],
      ...environment.env,
    ]),
    argv,
    volumes: [{ path: "", isPersistent: true }],
    paths: [],
    readFile,
  };
  const launch: LndLaunch = {
    position: execStart.position,
    image: words[imageIndex ?? -1],
    // The values of specifiers and the host's other files are unknown, and may add options.
    isPartial: true,
    unmodelled: findUnmodelledSettings(settings),
    processes: () => ({ main }),
  };
  return { subject: "ExecStart", isUnit: true, entries, launch };
}

function readWaitCommand(
  setting: UnitSetting,
  name: string,
  { environment, find, unjudged }: CommandContext & { readonly unjudged: Notice[] },
): readonly ParsedContainer[] {
  const { text, range, position } = setting;
  const command = readUnitCommand(setting, environment);
  if (command === undefined) {
    unjudged.push({
      message: `${setting.name} has a quote that is not closed: close it`,
      position,
    });
    return [];
  }
  const waiter = createWaiter(name, withScriptFile(command, find), text.position(range), {
    env: environment.env,
  });
  return [{ name, probes: [waiter] }];
}
