import { readCommand } from "../../../harness/scripts/read-command.ts";
import {
  createSiblingLookup,
  type FindScript,
  withScriptFile,
} from "../../../harness/scripts/script-file.ts";
import type { Deployment } from "../../../model/deployment/deployment.ts";
import { detectElection } from "../../../model/deployment/election.ts";
import type { LndSettings } from "../../../model/deployment/lnd-settings.ts";
import {
  createWaiter,
  isAboutLnd,
  type ParsedContainer,
} from "../../../model/deployment/read-probe.ts";
import type { ServiceUnit } from "../../../model/deployment/service-unit.ts";
import type { FileKind, LintSettings } from "../../../model/file-kind.ts";
import { hasLine } from "../../../model/files/has-line.ts";
import type { SourceText } from "../../../model/files/source-text.ts";
import type { Notice } from "../../../model/finding.ts";
import { flagEntries } from "../lnd-conf/flag-entries.ts";
import { readUnitSettings, type UnitSetting, unitTimeMs } from "./unit-settings.ts";

/** The file kind for systemd service units. */
export const systemdKind: FileKind = {
  name: "systemd",
  recognises: ({ text }) => hasLine(text, /^\[Service\]\s*$/),
  read: readUnit,
};

/** Matches a command that runs lnd, as a program or as a container image. */
const lndCommand = /^[-@:+!]*(?:.*[\s/'"])?lnd(?::\S+)?(?:\s|$|['"])/s;

/** Reads a service unit: the lnd that it starts, its flags, and any commands that wait for lnd. */
export function readUnit(
  source: SourceText,
  { readFile = () => undefined }: Pick<LintSettings, "readFile"> = {},
): Deployment {
  const unitFiles = withDropIn(source, readFile);
  const settings = readUnitSettings(unitFiles);
  // A drop-in alone is not enough to tell how the unit starts.
  const isCompleteUnit = unitFiles.length > 1 || !source.file.endsWith(".conf");
  const notices: Notice[] = [];
  const execStart = settings.findLast(({ name }) => name === "ExecStart");
  const isLnd = execStart !== undefined && lndCommand.test(execStart.value);
  const waitCommands = settings.filter(
    ({ name, value }) =>
      isAboutLnd(value) &&
      (/^Exec(Start(Pre|Post)|Condition)$/.test(name) ||
        (name === "ExecStart" && !isLnd && /\b(?:while|until)\b/.test(value))),
  );
  const find = createSiblingLookup(source, readFile);
  const containers = waitCommands.flatMap((item) =>
    readWaitCommand(item, describeSetting(settings, item), notices, find),
  );
  const node = execStart === undefined ? undefined : readNode(execStart);
  return {
    containers,
    notices,
    nodes: node === undefined ? [] : [node],
    ...(isLnd && isCompleteUnit && { unit: buildUnit(settings, node?.entries ?? []) }),
  };
}

/** Returns a unit together with its `override.conf` drop-in, whichever of the two was given. */
function withDropIn(source: SourceText, readFile: (path: string) => string | undefined) {
  const { file } = source;
  const [, folder = "", unit = ""] = /^(.*?)([^/]+\.service)(?:\.d\/[^/]+)?$/.exec(file) ?? [];
  const isDropIn = /\.service\.d\//.test(file);
  const other = isDropIn ? `../${unit}` : `${unit}.d/override.conf`;
  const text = unit === "" ? undefined : readFile(other);
  if (text === undefined) return [source];
  const path = `${folder}${isDropIn ? unit : other}`;
  return isDropIn ? [{ file: path, text }, source] : [source, { file: path, text }];
}

/** Reads lnd's flags from ExecStart. Specifiers such as `%H` differ between machines. */
function readNode({ text, range }: UnitSetting): LndSettings {
  const command = text.within(text.text.slice(...range), range[0], () => undefined);
  const entries = flagEntries([command], (value) => /%[HliImn]|\$\{?HOSTNAME/.test(value));
  return { subject: "ExecStart", entries };
}

function buildUnit(settings: readonly UnitSetting[], entries: LndSettings["entries"]): ServiceUnit {
  const lastValue = (...names: readonly string[]) =>
    settings.findLast(({ name }) => names.includes(name))?.value;
  const parseTimeMs = (text: string | undefined, fallback: number) =>
    (text === undefined ? undefined : unitTimeMs(text)) ?? fallback;
  const type = lastValue("Type") ?? "simple";
  const afterStart = settings.filter(
    ({ name, value }) => name === "ExecStartPost" && !value.startsWith("-"),
  );
  return {
    election: detectElection(entries),
    supervision: {
      startsWhen: /^notify/.test(type) ? "notified" : type === "forking" ? "exited" : "running",
      startLimitMs:
        parseTimeMs(lastValue("TimeoutStartSec", "TimeoutSec"), 90_000) || Number.POSITIVE_INFINITY,
      watchdogMs: parseTimeMs(lastValue("WatchdogSec"), 0) || Number.POSITIVE_INFINITY,
      restart: lastValue("Restart") ?? "no",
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

/** Returns a setting's name, with its line number if the name occurs more than once. */
function describeSetting(
  settings: readonly UnitSetting[],
  { name, position }: UnitSetting,
): string {
  const isUnique = settings.filter((item) => item.name === name).length === 1;
  return isUnique ? name : `${name}, line ${position.line}`;
}

function readWaitCommand(
  { name: kind, value, text, range, position }: UnitSetting,
  name: string,
  notices: Notice[],
  find: FindScript,
): readonly ParsedContainer[] {
  const prefixLength = /^[-@:+!]*/.exec(value)?.[0].length ?? 0;
  const command = readCommand(text, [range[0] + prefixLength, range[1]]);
  if (command === undefined) {
    notices.push({ message: `${kind} is not understood, so it is not judged`, position });
    return [];
  }
  return [
    { name, probes: [createWaiter(name, withScriptFile(command, find), text.position(range))] },
  ];
}
