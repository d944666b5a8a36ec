import { mayStartLnd, startsLnd } from "@leaderlab/check-launch";
import {
  baseName,
  createWaiter,
  type Deployment,
  type FileKind,
  hasLine,
  isAboutLnd,
  type LintSettings,
  type Notice,
  type ParsedContainer,
  type SourceText,
} from "@leaderlab/check-model";
import {
  createSiblingLookup,
  type FindScript,
  readSiblingScript,
  withScriptFile,
} from "@leaderlab/check-shell";
import { buildUnit } from "./build-unit.ts";
import { type CommandContext, readNode } from "./read-node.ts";
import { readUnitCommand, readUnitEnvironment } from "./unit-commands.ts";
import { locateInstalledFile, withDropIns } from "./unit-files.ts";
import { describeSetting, readUnitSettings, type UnitSetting } from "./unit-settings.ts";

const unknownStart =
  "whether this unit starts lnd: check the script that it runs together with it, or check a copy whose ExecStart runs lnd directly";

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
  const words = (execStart && readUnitCommand(execStart, environment)?.argv) ?? [];
  const isLnd = startsLnd(words, (path) => (path.startsWith("/") ? find(path)?.text : undefined));
  const hasLndName = /^lnd(?:@.*|-?\d+)?\.service$/.test(baseName(source.file));
  if (execStart !== undefined && !isLnd && (hasLndName || mayStartLnd(words)))
    unjudged.push({ message: unknownStart, position: execStart.position, rule: "START005" });
  const waitCommands = settings.filter((setting) => waitsForLnd(setting, isLnd));
  const containers = waitCommands.flatMap((item) =>
    readWaitCommand(item, describeSetting(settings, item), { environment, unjudged, find }),
  );
  const node = execStart && readNode(execStart, settings, { environment, find, words, isLnd });
  return {
    containers,
    notices: [],
    unjudged,
    nodes: node === undefined ? [] : [node],
    ...(isLnd && isCompleteUnit && { unit: buildUnit(settings, node?.entries ?? []) }),
  };
}

/** Returns whether a setting is a start hook or a loop that waits for lnd. */
function waitsForLnd({ name, value }: UnitSetting, isLnd: boolean): boolean {
  const concernsLnd = isAboutLnd(value) || /wait\S*lnd|lnd\S*wait/.test(value);
  const isStartHook = /^Exec(Start(Pre|Post)|Condition)$/.test(name);
  const isWaitLoop = name === "ExecStart" && !isLnd && /\b(?:while|until)\b/.test(value);
  return concernsLnd && (isStartHook || isWaitLoop);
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
