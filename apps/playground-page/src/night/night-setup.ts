import { readLeaderSettings } from "@leaderlab/cluster/memory";
import { explainBadCheck, type LndState, readConfLines } from "@leaderlab/lnd-timing";
import { isUnknown, statesOf } from "../simulation/start-run.ts";
import { breakdowns, exampleNight, type Night } from "./night.ts";

/** The lines of lnd.conf that decide about a failover: each one's name, its unit, and what can be played. */
const settingLines = {
  ttl: { name: "cluster.leader-session-ttl", unit: "", least: 2, most: 600 },
  interval: { name: "healthcheck.leader.interval", unit: "s", least: 1, most: 600 },
  timeout: { name: "healthcheck.leader.timeout", unit: "s", least: 0, most: 600 },
  backoff: { name: "healthcheck.leader.backoff", unit: "s", least: 0, most: 600 },
  attempts: { name: "healthcheck.leader.attempts", unit: "", least: 0, most: 20 },
} as const;

type Setting = keyof typeof settingLines;
const settingNames = Object.keys(settingLines) as readonly Setting[];
const maxTextLength = 200_000;

/** A night that can be played. Times are in seconds. */
export interface NightSetup {
  readonly settings: Readonly<Record<Setting, number>>;
  readonly probe: string;
  readonly readyIn: readonly LndState[];
  readonly nodes: number;
  readonly members: number;
  readonly broke: keyof typeof breakdowns;
  readonly seconds: number;
  /** At how many moments the incident is tried. */
  readonly tries: number;
}

/** A field of the form that cannot be played. */
export class NightError extends Error {
  override readonly name = "NightError";
  readonly field: keyof Night;
  /** Its line, from 1. */
  readonly line: number | undefined;

  constructor(field: keyof Night, message: string, line?: number) {
    super(message);
    this.field = field;
    this.line = line;
  }
}

/** Reads the form. Rejects with a NightError. */
export async function readNight(night: Night): Promise<NightSetup> {
  const count = (field: keyof Night, most: number) => {
    const value = Number(night[field]);
    if (Number.isInteger(value) && value >= 1 && value <= most) return value;
    throw new NightError(field, `Enter a whole number from 1 to ${most}.`);
  };
  for (const field of ["conf", "probe"] as const) {
    if (night[field].length > maxTextLength)
      throw new NightError(field, "This is longer than 200 kB.");
  }
  const settings = readSettings(night.conf);
  const sizes = {
    nodes: count("nodes", 5),
    members: count("members", 5),
    seconds: count("seconds", 900),
    tries: count("tries", 60),
  };
  if (!Object.hasOwn(breakdowns, night.broke)) throw new NightError("broke", "Choose what broke.");
  if (night.broke === "member" && sizes.members === 1) {
    throw new NightError("broke", "With one member, choose “etcd was away”.");
  }
  const probe = night.probe.trim();
  if (probe !== "" && (await isUnknown(probe))) {
    throw new NightError(
      "probe",
      "This page can run lncli and curl with grep, jq, sed, awk and test, but no other program.",
    );
  }
  // Kubernetes takes a pod without a probe for ready.
  const readyIn = await statesOf(probe || "true");
  return { settings, probe, readyIn, ...sizes, broke: night.broke as NightSetup["broke"] };
}

function readSettings(text: string): NightSetup["settings"] {
  let read: ReturnType<typeof readLeaderSettings>;
  try {
    read = readLeaderSettings({ path: "lnd.conf", text }, {});
  } catch (error) {
    const { message } = error as Error;
    const [, line, reason] = /lnd\.conf:(\d+): (.*)/s.exec(message) ?? [];
    if (line === undefined) throw new NightError("conf", message);
    throw new NightError("conf", `lnd refuses line ${line}: ${reason}`, Number(line));
  }
  const problem = explainBadCheck(read);
  if (problem !== undefined) throw new NightError("conf", `${problem}.`);
  const { intervalMs, timeoutMs, backoffMs, attempts } = read.leaderCheck;
  const settings = {
    ttl: read.sessionTtlSeconds,
    interval: intervalMs / 1000,
    timeout: timeoutMs / 1000,
    backoff: backoffMs / 1000,
    attempts,
  };
  const outside = settingNames.find((setting) => !isPlayable(setting, settings[setting]));
  if (outside === undefined) return settings;
  const { name, least, most, unit } = settingLines[outside];
  throw new NightError("conf", `This page plays ${name} from ${least}${unit} to ${most}${unit}.`);
}

function isPlayable(setting: Setting, value: number): boolean {
  return value >= settingLines[setting].least && value <= settingLines[setting].most;
}

/** Where the simulated nodes differ from those of a valid lnd.conf. */
export function notesOn(conf: string): readonly string[] {
  const values = new Map(readConfLines(conf).lines.map(({ name, value }) => [name, value]));
  const backend = values.get("db.backend") ?? "etcd";
  const notes: string[] = [];
  if (backend !== "etcd") {
    notes.push(
      `Played with lnd's data in etcd, not ${backend}: your leader can still save invoices without etcd.`,
    );
  }
  if (/^(0|f)/i.test(values.get("cluster.enable-leader-election") ?? "false")) {
    notes.push(
      "Played with cluster.enable-leader-election=true, which this lnd.conf does not set.",
    );
  }
  return notes;
}

function lineOf(setting: Setting, value: number): string {
  const { name, unit } = settingLines[setting];
  return `${name}=${value}${unit}`;
}

/** The settings as lnd's flags. */
export function flagsOf({ settings }: NightSetup): string[] {
  return settingNames.map((setting) => `--${lineOf(setting, settings[setting])}`);
}

/** A night with one line changed. */
export interface LineChange {
  readonly oldLine: string;
  readonly newLine: string;
  readonly setup: NightSetup;
}

/** The lines that are worth a try: those that sit the incident out, and those that end it sooner. Runs decide. */
export function changesFor(setup: NightSetup): readonly LineChange[] {
  const { settings, seconds, readyIn, probe } = setup;
  const { ttl, interval, timeout, backoff } = settings;
  const roundUp = (value: number) => Math.ceil(value / 5) * 5;
  // gRPC waits longer and longer between attempts to reconnect, so a node is away for longer than its etcd.
  const awaySeconds = roundUp(1.6 * seconds + 5);
  const values: readonly (readonly [Setting, number])[] = [
    ["timeout", awaySeconds],
    ["attempts", settings.attempts === 0 ? 1 : Math.ceil(awaySeconds / (timeout + backoff)) + 1],
    // Up to a third of a lease has passed since its last renewal.
    ["ttl", Math.max(ttl, roundUp(1.5 * awaySeconds))],
    ["ttl", roundUp(ttl / 3)],
    ["interval", roundUp(Math.min(ttl, interval) / 6)],
  ];
  const changes = values
    .filter(([setting, value]) => value !== settings[setting] && isPlayable(setting, value))
    .map(([setting, value]) => ({
      oldLine: lineOf(setting, settings[setting]),
      newLine: lineOf(setting, value),
      setup: { ...setup, settings: { ...settings, [setting]: value } },
    }));
  if (readyIn.join() === "SERVER_ACTIVE") return changes;
  const probed = { ...setup, readyIn: ["SERVER_ACTIVE"] } as const;
  return [
    { oldLine: probe || "(no probe)", newLine: exampleNight.probe, setup: probed },
    ...changes,
  ];
}
