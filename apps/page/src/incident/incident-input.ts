import type { Scenario } from "@leaderlab/experiments/scenarios";
import type { FaultSpec } from "@leaderlab/lnd-cluster/state";

type Step = Scenario["steps"][number];

/** A temporary failure. */
interface FailureMode {
  /** Its label in the form. */
  readonly label: string;
  /** Its description, which is followed by a duration such as "for 45 s". */
  readonly caption: string;
  readonly begin: Step;
  readonly end: Step;
}

const fault = (inject: FaultSpec) => ({
  begin: { inject, as: "fault" },
  end: { undo: "fault" },
});

/** The failures that the form offers, keyed by the `broke` parameter of a link. */
export const failureModes = {
  etcd: { label: "etcd outage", caption: "etcd is down", ...fault({ kind: "etcdDown" }) },
  cut: {
    label: "Leader partition",
    caption: "lnd-1 is partitioned from etcd",
    ...fault({ kind: "blackhole", link: "lnd-1:etcd" }),
  },
  kill: {
    label: "Leader crash",
    caption: "lnd-1 crashes and stays down",
    begin: { kill: "lnd-1" },
    end: { start: "lnd-1" },
  },
  freeze: {
    label: "Leader freeze",
    caption: "lnd-1 is frozen",
    begin: { pause: "lnd-1" },
    end: { resume: "lnd-1" },
  },
  stop: {
    label: "Leader shutdown",
    caption: "lnd-1 is stopped",
    begin: { stop: "lnd-1" },
    end: { start: "lnd-1" },
  },
  member: {
    label: "etcd member crash",
    caption: "lnd-1's etcd member is down",
    begin: { kill: "etcd-1" },
    end: { start: "etcd-1" },
  },
} as const satisfies Record<string, FailureMode>;

/**
 * The form's values: a user's cluster and an incident. The keys are also the link's parameter
 * names.
 */
export type IncidentInput = Readonly<
  Record<
    "conf" | "probe" | "nodes" | "members" | "latency" | "takeover" | "broke" | "seconds" | "tries",
    string
  >
>;

/** The form's initial values, which are lnd's defaults. */
export const exampleIncident: IncidentInput = {
  conf: [
    "[cluster]",
    "cluster.enable-leader-election=true",
    "cluster.leader-elector=etcd",
    "cluster.leader-session-ttl=90",
    "",
    "[healthcheck]",
    "healthcheck.leader.interval=60s",
    "healthcheck.leader.attempts=1",
    "healthcheck.leader.timeout=5s",
  ].join("\n"),
  probe: "lncli state | grep -q SERVER_ACTIVE",
  nodes: "3",
  members: "1",
  latency: "0",
  takeover: "3",
  broke: "etcd",
  seconds: "45",
  tries: "24",
};

/**
 * Matches the lines that affect a run. Other lines may contain passwords, so they are never put in
 * a link.
 */
const shareableLinePattern =
  /^\s*(cluster\.(leader-\S+|enable-leader-election)|healthcheck\.leader\.\w+|db\.backend)\s*=/;

/** Returns the URL fragment for the form's values. */
export function writeIncidentLink(formValues: IncidentInput): string {
  const conf = formValues.conf
    .split(/\r?\n/)
    .filter((line) => shareableLinePattern.test(line))
    .join("\n");
  return `cluster&${new URLSearchParams({ ...formValues, conf })}`;
}

/** Parses a URL fragment. Missing parameters get their initial values. */
export function readIncidentLink(hash: string): IncidentInput {
  const params = [...new URLSearchParams(hash)].filter(([name]) =>
    Object.hasOwn(exampleIncident, name),
  );
  return { ...exampleIncident, ...Object.fromEntries(params) };
}

/** One trial of an incident, as a link names it. */
export interface TrialLink {
  readonly formValues: IncidentInput;
  readonly phase: number;
  /** The suggested line to apply, if any. */
  readonly line: string | undefined;
}

/** Returns the URL fragment that opens a trial in the player. */
export function writeTrialLink({ formValues, phase, line }: TrialLink): string {
  const params = new URLSearchParams({ run: String(phase + 1), ...(line && { with: line }) });
  return `${writeIncidentLink(formValues)}&${params}`;
}

/** Parses a URL fragment. Returns undefined unless it names a trial. */
export function readTrialLink(hash: string): TrialLink | undefined {
  const params = new URLSearchParams(hash);
  if (!params.has("run")) return undefined;
  return {
    formValues: readIncidentLink(hash),
    phase: Number(params.get("run")) - 1,
    line: params.get("with") ?? undefined,
  };
}
