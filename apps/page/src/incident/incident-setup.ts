import { readLeaderSettings } from "@leaderlab/lnd-cluster/memory";
import {
  defaultProbe,
  explainBadCheck,
  type LndState,
  maxEtcdLatencyMs,
  type ProbeSettings,
  readConfLines,
  type TimingSettings,
  takeoverUpTo,
} from "@leaderlab/lnd-timing";
import { findPassingStates, usesUnknownProgram } from "../simulation/start-run.ts";
import { exampleIncident, failureModes, type IncidentInput } from "./incident-input.ts";
import { type Probe, readProbe } from "./read-probe.ts";

/**
 * The lnd.conf settings that affect a failover, with their units and the range that can be
 * simulated.
 */
const settingSpecs = {
  ttl: { name: "cluster.leader-session-ttl", unit: "", min: 2, max: 600 },
  interval: { name: "healthcheck.leader.interval", unit: "s", min: 1, max: 600 },
  timeout: { name: "healthcheck.leader.timeout", unit: "s", min: 0, max: 600 },
  backoff: { name: "healthcheck.leader.backoff", unit: "s", min: 0, max: 600 },
  attempts: { name: "healthcheck.leader.attempts", unit: "", min: 0, max: 20 },
} as const;

type Setting = keyof typeof settingSpecs;
const settingNames = Object.keys(settingSpecs) as readonly Setting[];
const maxTextLength = 200_000;

/** A validated incident, ready to simulate. Times are in seconds. */
export interface IncidentSetup {
  readonly settings: Readonly<Record<Setting, number>>;
  readonly probe: string;
  readonly readyIn: readonly LndState[];
  readonly probeTiming: Partial<ProbeSettings>;
  /** What the user should know about how the probe was read. */
  readonly probeNotes: readonly string[];
  readonly nodes: number;
  readonly members: number;
  /** The round trip to etcd, in milliseconds. */
  readonly etcdLatencyMs: number;
  /** The time from a won election to SERVER_ACTIVE, with a nearby etcd. */
  readonly takeoverSeconds: number;
  readonly database: "etcd" | "postgres";
  readonly broke: keyof typeof failureModes;
  readonly seconds: number;
  /** The number of trials, each with its own conditions and seed. */
  readonly tries: number;
  /** The seed of the first trial. The others use the following seeds. */
  readonly firstSeed: number;
}

/** An invalid form field. */
export class FieldError extends Error {
  override readonly name = "FieldError";
  readonly field: keyof IncidentInput;
  /** The 1-based line number within the field. */
  readonly line: number | undefined;

  constructor(field: keyof IncidentInput, message: string, line?: number) {
    super(message);
    this.field = field;
    this.line = line;
  }
}

/** Validates the form. Rejects with a FieldError. */
export async function validateIncident(formValues: IncidentInput): Promise<IncidentSetup> {
  return { ...readIncident(formValues), ...(await evaluateProbe(formValues.probe)), firstSeed: 1 };
}

/** Validates every field except the probe, which needs the virtual shell. Throws a FieldError. */
export function readIncident(formValues: IncidentInput) {
  const count = (field: keyof IncidentInput, max: number, min = 1) => {
    const value = Number(formValues[field]);
    if (Number.isInteger(value) && value >= min && value <= max) return value;
    throw new FieldError(field, `Enter a whole number from ${min} to ${max}.`);
  };
  for (const field of ["conf", "probe"] as const) {
    if (formValues[field].length > maxTextLength)
      throw new FieldError(field, "This is longer than 200 kB.");
  }
  const etcdLatencyMs = count("latency", maxEtcdLatencyMs, 0);
  const settings = readSettings(formValues.conf, etcdLatencyMs);
  const sizes = {
    nodes: count("nodes", 5),
    members: count("members", 5),
    etcdLatencyMs,
    takeoverSeconds: readTakeover(formValues.takeover),
    seconds: count("seconds", 900),
    tries: count("tries", 60),
  };
  if (!Object.hasOwn(failureModes, formValues.broke))
    throw new FieldError("broke", "Choose what broke.");
  if (formValues.broke === "member" && sizes.members === 1) {
    throw new FieldError("broke", "With one member, choose “etcd outage”.");
  }
  const broke = formValues.broke as IncidentSetup["broke"];
  const isPostgres = readOptions(formValues.conf).get("db.backend") === "postgres";
  return { settings, ...sizes, database: isPostgres ? "postgres" : "etcd", broke } as const;
}

function readTakeover(text: string): number {
  const seconds = Number(text.replace(",", "."));
  if (seconds >= 0.1 && seconds <= 3600) return Math.round(seconds * 10) / 10;
  throw new FieldError("takeover", "Enter a number from 0.1 to 3600.");
}

async function evaluateProbe(text: string) {
  let probe: Probe;
  try {
    probe = readProbe(text);
  } catch (error) {
    throw new FieldError("probe", (error as Error).message);
  }
  const { command, timing, notes } = probe;
  if (command !== "" && (await usesUnknownProgram(command))) {
    throw new FieldError(
      "probe",
      "This page can run lncli and curl with grep, jq, sed, awk and test, but no other program.",
    );
  }
  // Kubernetes treats a pod without a readiness probe as ready.
  const readyIn = await findPassingStates(command || "true");
  const probeNotes = readyIn.includes("SERVER_ACTIVE")
    ? notes
    : [...notes, "This probe fails on a healthy leader, so the leader never gets traffic."];
  return { probe: command, readyIn, probeTiming: timing, probeNotes };
}

function readSettings(text: string, etcdLatencyMs: number): IncidentSetup["settings"] {
  let parsed: ReturnType<typeof readLeaderSettings>;
  try {
    parsed = readLeaderSettings({ path: "lnd.conf", text }, {});
  } catch (error) {
    const { message } = error as Error;
    const [, line, reason] = /lnd\.conf:(\d+): (.*)/s.exec(message) ?? [];
    if (line === undefined) throw new FieldError("conf", message);
    throw new FieldError("conf", `lnd rejects line ${line}: ${reason}`, Number(line));
  }
  const problem = explainBadCheck({ ...parsed, etcdLatencyMs });
  if (problem !== undefined) throw new FieldError("conf", `${problem}.`);
  const { intervalMs, timeoutMs, backoffMs, attempts } = parsed.leaderCheck;
  const settings = {
    ttl: parsed.sessionTtlSeconds,
    interval: intervalMs / 1000,
    timeout: timeoutMs / 1000,
    backoff: backoffMs / 1000,
    attempts,
  };
  const outOfRange = settingNames.find((setting) => !isInRange(setting, settings[setting]));
  if (outOfRange === undefined) return settings;
  const { name, min, max, unit } = settingSpecs[outOfRange];
  throw new FieldError("conf", `This page simulates ${name} from ${min}${unit} to ${max}${unit}.`);
}

function isInRange(setting: Setting, value: number): boolean {
  return value >= settingSpecs[setting].min && value <= settingSpecs[setting].max;
}

const readOptions = (conf: string) =>
  new Map(readConfLines(conf).lines.map(({ name, value }) => [name, value]));

/** Lists where the simulated nodes differ from a valid lnd.conf. */
export function listDeviations(conf: string): readonly string[] {
  const values = readOptions(conf);
  const backend = values.get("db.backend") ?? "etcd";
  const notes: string[] = [];
  if (backend !== "etcd" && backend !== "postgres")
    notes.push(`Simulated with lnd's data in etcd, because nodes cannot share ${backend}.`);
  if (/^(0|f)/i.test(values.get("cluster.enable-leader-election") ?? "false")) {
    notes.push(
      "Simulated with cluster.enable-leader-election=true, which this lnd.conf does not set.",
    );
  }
  return notes;
}

function formatLine(setting: Setting, value: number): string {
  const { name, unit } = settingSpecs[setting];
  return `${name}=${value}${unit}`;
}

/** Returns the settings in the form that `leaderlab timing` analyzes, with the default probe. */
export function toTimingSettings(
  setup: Pick<IncidentSetup, "settings" | "etcdLatencyMs" | "takeoverSeconds" | "database">,
): TimingSettings {
  const { ttl, interval, timeout, backoff, attempts } = setup.settings;
  const [intervalMs, timeoutMs, backoffMs] = [interval * 1000, timeout * 1000, backoff * 1000];
  return {
    ttlSeconds: ttl,
    leaderCheck: { intervalMs, attempts, timeoutMs, backoffMs },
    probe: defaultProbe,
    takeover: takeoverUpTo(Math.round(setup.takeoverSeconds * 1000)),
    etcdLatencyMs: setup.etcdLatencyMs,
    database: setup.database,
  };
}

/** The setup that results from changing one line. */
export interface LineChange {
  readonly oldLine: string;
  readonly newLine: string;
  readonly setup: IncidentSetup;
}

/**
 * Returns the changes worth simulating. Some let the leader ride out the incident, and the others
 * make the cluster fail over sooner.
 */
export function candidateChanges(setup: IncidentSetup): readonly LineChange[] {
  const { settings, seconds, readyIn, probe } = setup;
  const { ttl, interval, timeout, backoff } = settings;
  const roundUp = (value: number) => Math.ceil(value / 5) * 5;
  // gRPC's reconnect backoff keeps a node disconnected for longer than etcd is down.
  const disconnectedSeconds = roundUp(1.6 * seconds + 5);
  const values: readonly (readonly [Setting, number])[] = [
    ["timeout", disconnectedSeconds],
    [
      "attempts",
      settings.attempts === 0 ? 1 : Math.ceil(disconnectedSeconds / (timeout + backoff)) + 1,
    ],
    // Up to a third of the TTL may have passed since the last keep-alive.
    ["ttl", Math.max(ttl, roundUp(1.5 * disconnectedSeconds))],
    ["ttl", roundUp(ttl / 3)],
    ["interval", roundUp(Math.min(ttl, interval) / 6)],
  ];
  const changes = values
    .filter(([setting, value]) => value !== settings[setting] && isInRange(setting, value))
    .map(([setting, value]) => ({
      oldLine: formatLine(setting, settings[setting]),
      newLine: formatLine(setting, value),
      setup: { ...setup, settings: { ...settings, [setting]: value } },
    }));
  if (readyIn.join() === "SERVER_ACTIVE") return changes;
  const setupWithProbe = { ...setup, readyIn: ["SERVER_ACTIVE"] } as const;
  return [
    { oldLine: probe || "(no probe)", newLine: exampleIncident.probe, setup: setupWithProbe },
    ...changes,
  ];
}

/** An incident to test a change against, with the number of runs and their seeds. */
export type SafetyCheck = Pick<IncidentSetup, "broke" | "seconds" | "tries" | "firstSeed">;

/**
 * Lists the incidents that a change must be tested against, because what helps in one incident can
 * hurt in another. The list has the user's own incident on new seeds, each kind of incident
 * that can outlast a lease or a health check, and a short outage. Those most likely to cause split brain come first.
 */
export function listSafetyChecks(setup: IncidentSetup): readonly SafetyCheck[] {
  const { ttl } = setup.settings;
  const incidents = [
    { broke: "cut", seconds: Math.max(180, 2 * ttl) },
    { broke: "etcd", seconds: Math.ceil(ttl / 2) },
    { broke: "freeze", seconds: 2 * ttl },
    { broke: "kill", seconds: 5 },
    { broke: "etcd", seconds: 10 },
  ] as const;
  const own = { broke: setup.broke, seconds: setup.seconds };
  const distinct = new Map(
    [...incidents, own].map((item) => [`${item.broke} ${item.seconds}`, item]),
  );
  const tries = Math.min(setup.tries, Math.max(3, Math.ceil(setup.tries / 6)));
  return [...distinct.values()].map((incident) => ({
    ...incident,
    tries,
    firstSeed: 1001,
  }));
}
