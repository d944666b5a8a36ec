import {
  type Notice,
  type Position,
  type Range,
  type ScriptText,
  SourcePositions,
  type SourceText,
  scriptFromFile,
} from "@leaderlab/check-model";
import { parseProxyDuration } from "@leaderlab/check-proxies";

/** One `Name=value` of a unit. */
export interface UnitSetting {
  readonly name: string;
  readonly value: string;
  /** The file that contains the setting. `range` locates the value in it. */
  readonly text: ScriptText;
  readonly source: SourceText;
  readonly range: Range;
  readonly position: Position;
}

/** Matches a setting. A trailing backslash continues the line, skipping any comment lines. */
const settingPattern = /^[ \t]*(\w+)[ \t]*=[ \t]*((?:[^\\\n]|\\\n(?:[ \t]*[#;][^\n]*\n)*|\\.)*)/gm;

/** Parses a unit and its drop-ins in order. An empty value resets earlier settings of that name. */
export function readUnitSettings(sources: readonly SourceText[]): readonly UnitSetting[] {
  let settings: readonly UnitSetting[] = [];
  for (const source of sources) {
    const text = scriptFromFile(source, new SourcePositions(source));
    let section: string | undefined;
    let offset = 0;
    for (const match of source.text.matchAll(settingPattern)) {
      const [whole, name = "", rawValue = ""] = match;
      const end = match.index + whole.length;
      const range = [end - rawValue.length, end] as const;
      const value = rawValue.trim();
      const headers = source.text.slice(offset, match.index).matchAll(/^[ \t]*\[([\w-]+)\]/gm);
      section = [...headers].at(-1)?.[1] ?? section;
      offset = end;
      if (isIgnored(section, name)) continue;
      const position = text.position([match.index, end]);
      if (value === "") settings = settings.filter((item) => item.name !== name);
      else settings = [...settings, { name, value, text, source, range, position }];
    }
  }
  return settings;
}

/** Parses a time span such as `90`, `5min 20s` or `infinity`. Returns undefined if it is invalid. */
export function unitTimeMs(text: string): number | undefined {
  if (text === "infinity") return Number.POSITIVE_INFINITY;
  // Units are cut to their first letter, so `5 minutes` becomes `5m`.
  const abbreviated = text.replace(
    /(?<=\d)\s*(sec(?:onds?)?|min(?:utes?)?|hr|hours?|days?)\b/g,
    (unit) => unit.trim()[0] ?? "",
  );
  return parseProxyDuration(abbreviated, "s");
}

function isIgnored(section: string | undefined, name: string): boolean {
  if (section === undefined) return false;
  if (name === "StartLimitIntervalSec") return section !== "Unit";
  return (
    section !== "Service" &&
    !(section === "Unit" && /^(?:StartLimit|JobTimeoutSec|JobRunningTimeoutSec)/.test(name))
  );
}

const modelledSettings =
  /^(?:Exec(?:Start(?:Pre|Post)?|Condition)|Environment(?:File)?|Restart(?:Sec|(?:Force|Prevent)ExitStatus)?|StartLimit(?:Burst|Interval(?:Sec)?)|Timeout(?:Start)?Sec|Type|User|WatchdogSec)$/;

/** Prefixes of the settings that cannot affect an election, such as sandboxing, resources and logging. */
const harmlessSettings =
  /^(?:Ambient|AppArmor|Bind|CPU|Cache|Capability|Configuration|Device|Dynamic|Exec(?:Reload|Stop|Paths)|Final|Group|IO|IP|Inaccessible|Keyring|Kill|Limit|LoadCredential|Lock|Log|Managed|Memory|Mount|Nice|No(?:New|Exec)|OOM|PIDFile|Permissions|Private|Proc|Protect|Read|Remove|Restrict|RuntimeDirectory|SELinux|Se[ct]|Send|Slice|Standard|State|SuccessExitStatus|Supplementary|Syslog|SystemCall|Tasks|Temporary|Timeout(?:Stop|Abort)|UMask|Working)/;

/** Lists the settings of a service that may matter and are not simulated. */
export function findUnmodelledSettings(settings: readonly UnitSetting[]): readonly Notice[] {
  const isKnown = ({ name, value }: UnitSetting) => {
    if (name === "Type") return /^(?:simple|exec|idle|forking|notify(?:-reload)?)$/.test(value);
    if (name === "NotifyAccess") return value !== "none";
    return modelledSettings.test(name) || harmlessSettings.test(name);
  };
  return settings
    .filter((item) => !isKnown(item))
    .map(({ name, position }) => ({
      message: `${name} is not simulated, and may change when systemd stops or restarts lnd: check a copy without it`,
      position,
    }));
}

/** Names a setting, with its line if the unit has several of that name. */
export function describeSetting(
  settings: readonly UnitSetting[],
  { name, position }: UnitSetting,
): string {
  const isUnique = settings.filter((item) => item.name === name).length === 1;
  return isUnique ? name : `${name}, line ${position.line}`;
}
