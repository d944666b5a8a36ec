import {
  explainMissingLeaderCheck,
  explainRejectedConf,
} from "@leaderlab/experiments/release-notices";
import { readLeaderSettings } from "@leaderlab/lnd-node";
import {
  classifyTables,
  type LndRelease,
  parseLndRelease,
  versionChoices,
} from "@leaderlab/lnd-node/release";
import {
  defaultProbe,
  explainBadCheck,
  maxEtcdLatencyMs,
  readConfLines,
  type TableKind,
  type TimingSettings,
  takeoverUpTo,
} from "@leaderlab/lnd-timing";
import { program } from "@leaderlab/text";
import type { ClusterForm, RunLink } from "./cluster-link.ts";
import { judgeProbe, type ProbeVerdict } from "./judge-probe.ts";

/** What the page knows about a user's cluster. */
export interface ReviewedCluster {
  readonly settings: TimingSettings;
  /** Undefined if the form has no probe. */
  readonly probe: ProbeVerdict | undefined;
  /** Where the answers assume something other than what lnd.conf says. */
  readonly notes: readonly string[];
  readonly tables: TableKind;
}

/** Why the form was refused. */
export interface Refusal {
  readonly field: keyof RunLink;
  readonly message: string;
  /** The 1-based line number within the field. */
  readonly line?: number | undefined;
}

/** An invalid field of the form or of a link. */
export class FieldError extends Error {
  override readonly name = "FieldError";
  readonly refusal: Refusal;

  constructor(field: Refusal["field"], message: string, line?: number) {
    super(message);
    this.refusal = { field, message, line };
  }
}

const maxTextLength = 200_000;
/** The longest lease, interval, timeout and backoff that a browser simulates within seconds. */
const maxSettingSeconds = 600;
const maxAttempts = 20;

/** Validates the form, and has `check` judge its probe. Rejects with a FieldError. */
export async function readForm(form: ClusterForm): Promise<ReviewedCluster> {
  for (const field of ["conf", "probe"] as const) {
    if (form[field].length > maxTextLength)
      throw new FieldError(field, "This is longer than 200 kB.");
  }
  const etcdLatencyMs = readInteger("latency", form.latency, 0, maxEtcdLatencyMs);
  const release = parseLndRelease(form.version.trim());
  if (release === undefined)
    throw new FieldError("version", `Enter ${versionChoices}. This page can't judge any other.`);
  const election = readElection(form.conf, etcdLatencyMs, release);
  const takeover = takeoverUpTo(readTakeoverMs(form.takeover));
  const options = new Map(readConfLines(form.conf).lines.map(({ name, value }) => [name, value]));
  const database = options.get("db.backend") === "postgres" ? "postgres" : "etcd";
  const probe = await judgeProbe(form.probe, release).catch((error: Error) => {
    throw new FieldError("probe", error.message);
  });
  return {
    settings: {
      ...election,
      etcdLatencyMs,
      takeover,
      database,
      probe: probe?.timings ?? defaultProbe,
    },
    probe,
    notes: [explainMissingLeaderCheck(release) ?? [], listAssumptions(options)].flat(),
    tables: classifyTables({
      release,
      backend: options.get("db.backend"),
      usesNativeSql: isOn(options.get("db.use-native-sql")),
    }),
  };
}

/** Parses a whole number from `min` to `max`. Throws a FieldError. */
export function readInteger(field: Refusal["field"], text: string, min: number, max: number) {
  const value = Number(text);
  if (Number.isInteger(value) && value >= min && value <= max) return value;
  throw new FieldError(field, `Enter a whole number from ${min} to ${max}.`);
}

function readTakeoverMs(text: string): number {
  const seconds = Number(text.replace(",", "."));
  if (seconds >= 0.1 && seconds <= 3600) return Math.round(seconds * 10) * 100;
  throw new FieldError("takeover", "Enter a number from 0.1 to 3600.");
}

function readElection(text: string, etcdLatencyMs: number, release: LndRelease) {
  const { sessionTtlSeconds: ttlSeconds, leaderCheck } = parseConf(text, release);
  const problem = explainBadCheck({ leaderCheck, etcdLatencyMs });
  if (problem !== undefined) throw new FieldError("conf", `${problem}.`);
  const ranges = [
    ["cluster.leader-session-ttl", ttlSeconds, 2, maxSettingSeconds, ""],
    ["healthcheck.leader.interval", leaderCheck.intervalMs / 1000, 1, maxSettingSeconds, "s"],
    ["healthcheck.leader.timeout", leaderCheck.timeoutMs / 1000, 0, maxSettingSeconds, "s"],
    ["healthcheck.leader.backoff", leaderCheck.backoffMs / 1000, 0, maxSettingSeconds, "s"],
    ["healthcheck.leader.attempts", leaderCheck.attempts, 0, maxAttempts, ""],
  ] as const;
  for (const [name, value, min, max, unit] of ranges) {
    if (value >= min && value <= max) continue;
    const message = `This page simulates ${name} from ${min}${unit} to ${max}${unit}. For other values, run “${program} timing lnd.conf”.`;
    throw new FieldError("conf", message);
  }
  return { ttlSeconds, leaderCheck };
}

function parseConf(text: string, release: LndRelease) {
  try {
    return readLeaderSettings({ path: "lnd.conf", text }, {}, release);
  } catch (error) {
    const mismatch = explainRejectedConf(text, release);
    const message = [(error as Error).message, mismatch ?? []].flat().join("; ");
    const [, line, reason] = /lnd\.conf:(\d+): (.*)/s.exec(message) ?? [];
    if (line === undefined) throw new FieldError("conf", message);
    throw new FieldError("conf", `lnd rejects line ${line}: ${reason}`, Number(line));
  }
}

const isOn = (value = "false") => !/^(0|f)/i.test(value);

function listAssumptions(options: ReadonlyMap<string, string>): readonly string[] {
  const notes: string[] = [];
  if (!isOn(options.get("cluster.enable-leader-election"))) {
    notes.push(
      "This lnd.conf does not enable the election, so every node would lead. Set cluster.enable-leader-election=true, which the answers assume.",
    );
  }
  if (!options.get("db.backend")) {
    notes.push(
      "Without db.backend, lnd uses bolt, a local file that nodes cannot share. Set db.backend to postgres or etcd; the answers assume etcd.",
    );
  } else if (/^(bolt|sqlite)$/.test(options.get("db.backend") ?? "")) {
    notes.push(
      `Nodes cannot share ${options.get("db.backend")}. Set db.backend to postgres or etcd; the answers assume etcd.`,
    );
  }
  return notes;
}
