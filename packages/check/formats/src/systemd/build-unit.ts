import { type ConfEntry, detectDeclaredElection, type ServiceUnit } from "@leaderlab/check-model";
import { describeSetting, type UnitSetting, unitTimeMs } from "./unit-settings.ts";

/** systemd's names for the codes with which lnd can exit. */
const namedExitCodes = new Map([
  ["SUCCESS", 0],
  ["FAILURE", 1],
]);

/** Reads a unit's start and restart settings, and applies systemd's defaults. Zero means no limit. */
export function buildUnit(
  settings: readonly UnitSetting[],
  entries: readonly ConfEntry[],
): ServiceUnit {
  const lastValue = (...names: readonly string[]) =>
    settings.findLast(({ name }) => names.includes(name))?.value;
  const parseTimeMs = (text: string | undefined, fallback: number) =>
    (text === undefined ? undefined : unitTimeMs(text)) ?? fallback;
  const type = lastValue("Type") ?? "simple";
  const listExitCodes = (key: string) =>
    settings
      .flatMap(({ name, value }) => (name === key ? value.split(/\s+/) : []))
      .flatMap((word) => (/^\d+$/.test(word) ? Number(word) : (namedExitCodes.get(word) ?? [])));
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
      exitCodes: {
        clean: listExitCodes("SuccessExitStatus"),
        restarted: listExitCodes("RestartForceExitStatus"),
        notRestarted: listExitCodes("RestartPreventExitStatus"),
      },
      restartDelayMs: parseTimeMs(lastValue("RestartSec"), 100),
      burst: {
        starts: Number(lastValue("StartLimitBurst") ?? 5) || Number.POSITIVE_INFINITY,
        withinMs: parseTimeMs(lastValue("StartLimitIntervalSec", "StartLimitInterval"), 10_000),
      },
    },
    killMode: lastValue("KillMode") ?? "control-group",
    afterStart: afterStart.map((item) => describeSetting(settings, item)),
    positions: new Map(settings.map(({ name, position }) => [name, position])),
  };
}
