import type { Deployment } from "../../../model/deployment/deployment.ts";
import { detectElection } from "../../../model/deployment/election.ts";
import type { LndSettings } from "../../../model/deployment/lnd-settings.ts";
import {
  createWaiter,
  isAboutLnd,
  type ReadContainer,
} from "../../../model/deployment/read-probe.ts";
import type { ServiceUnit } from "../../../model/deployment/service-unit.ts";
import type { FileKind, LintSettings } from "../../../model/file-kind.ts";
import { hasLine } from "../../../model/files/has-line.ts";
import type { SourceText } from "../../../model/files/source-text.ts";
import type { Notice } from "../../../model/finding.ts";
import { readCommand } from "../../../play/scripts/read-command.ts";
import {
  type FindScript,
  scriptsNamed,
  withScriptFile,
} from "../../../play/scripts/script-file.ts";
import { flagEntries } from "../lnd-conf/flag-entries.ts";
import { readUnitSettings, type UnitSetting, unitTimeMs } from "./unit-settings.ts";

/** systemd services: the flags of an lnd, and commands that wait for one. */
export const systemdKind: FileKind = {
  name: "systemd",
  recognises: ({ text }) => hasLine(text, /^\[Service\]\s*$/),
  read: readUnit,
};

/** `lnd` as the program, or as the image of a container. */
const lndCommand = /^[-@:+!]*(?:.*[\s/'"])?lnd(?::\S+)?(?:\s|$|['"])/s;

/** A systemd service: the lnd that it starts, with its flags, and commands that wait for one. */
export function readUnit(
  source: SourceText,
  { readFile = () => undefined }: Pick<LintSettings, "readFile"> = {},
): Deployment {
  const parts = partsOf(source, readFile);
  const settings = readUnitSettings(parts);
  // A drop-in alone does not say how its unit starts.
  const isWhole = parts.length > 1 || !source.file.endsWith(".conf");
  const notices: Notice[] = [];
  const start = settings.findLast(({ name }) => name === "ExecStart");
  const isLnd = start !== undefined && lndCommand.test(start.value);
  const waiting = settings.filter(
    ({ name, value }) =>
      isAboutLnd(value) &&
      (/^Exec(Start(Pre|Post)|Condition)$/.test(name) ||
        (name === "ExecStart" && !isLnd && /\b(?:while|until)\b/.test(value))),
  );
  const find = scriptsNamed(source, readFile);
  const containers = waiting.flatMap((one) => waiterIn(one, nameIn(settings, one), notices, find));
  const node = start === undefined ? undefined : nodeOf(start);
  return {
    containers,
    notices,
    nodes: node === undefined ? [] : [node],
    ...(isLnd && isWhole && { unit: unitOf(settings, node?.entries ?? []) }),
  };
}

/** A unit with its drop-in `override.conf`, or a drop-in with its unit. */
function partsOf(source: SourceText, readFile: (path: string) => string | undefined) {
  const { file } = source;
  const [, folder = "", unit = ""] = /^(.*?)([^/]+\.service)(?:\.d\/[^/]+)?$/.exec(file) ?? [];
  const isDropIn = /\.service\.d\//.test(file);
  const other = isDropIn ? `../${unit}` : `${unit}.d/override.conf`;
  const text = unit === "" ? undefined : readFile(other);
  if (text === undefined) return [source];
  const path = `${folder}${isDropIn ? unit : other}`;
  return isDropIn ? [{ file: path, text }, source] : [source, { file: path, text }];
}

/** `%H` and other specifiers differ from machine to machine. */
function nodeOf({ text, range }: UnitSetting): LndSettings {
  const command = text.within(text.text.slice(...range), range[0], () => undefined);
  const entries = flagEntries([command], (value) => /%[HliImn]|\$\{?HOSTNAME/.test(value));
  return { subject: "ExecStart", entries };
}

function unitOf(settings: readonly UnitSetting[], entries: LndSettings["entries"]): ServiceUnit {
  const last = (...names: readonly string[]) =>
    settings.findLast(({ name }) => names.includes(name))?.value;
  const time = (text: string | undefined, otherwise: number) =>
    (text === undefined ? undefined : unitTimeMs(text)) ?? otherwise;
  const type = last("Type") ?? "simple";
  const afterStart = settings.filter(
    ({ name, value }) => name === "ExecStartPost" && !value.startsWith("-"),
  );
  return {
    election: detectElection(entries),
    supervision: {
      startsWhen: /^notify/.test(type) ? "notified" : type === "forking" ? "exited" : "running",
      startLimitMs: time(last("TimeoutStartSec", "TimeoutSec"), 90_000) || Number.POSITIVE_INFINITY,
      watchdogMs: time(last("WatchdogSec"), 0) || Number.POSITIVE_INFINITY,
      restart: last("Restart") ?? "no",
      restartDelayMs: time(last("RestartSec"), 100),
      burst: {
        starts: Number(last("StartLimitBurst") ?? 5) || Number.POSITIVE_INFINITY,
        withinMs: time(last("StartLimitIntervalSec", "StartLimitInterval"), 10_000),
      },
    },
    afterStart: afterStart.map((one) => nameIn(settings, one)),
    positions: new Map(settings.map(({ name, position }) => [name, position])),
  };
}

/** The setting's name, with its line where there are several. */
function nameIn(settings: readonly UnitSetting[], { name, position }: UnitSetting): string {
  const isOnly = settings.filter((one) => one.name === name).length === 1;
  return isOnly ? name : `${name}, line ${position.line}`;
}

function waiterIn(
  { name: kind, value, text, range, position }: UnitSetting,
  name: string,
  notices: Notice[],
  find: FindScript,
): readonly ReadContainer[] {
  const skipped = /^[-@:+!]*/.exec(value)?.[0].length ?? 0;
  const command = readCommand(text, [range[0] + skipped, range[1]]);
  if (command === undefined) {
    notices.push({ message: `${kind} is not understood, so it is not judged`, position });
    return [];
  }
  return [
    { name, probes: [createWaiter(name, withScriptFile(command, find), text.position(range))] },
  ];
}
