import type { Scenario } from "@leaderlab/cluster/scenarios";
import type { FaultSpec } from "@leaderlab/cluster/state";

type Step = Scenario["steps"][number];

/** Something that breaks for a while. */
interface Breakdown {
  /** In the form's list. */
  readonly label: string;
  /** Completed by "for 45 s". */
  readonly words: string;
  readonly begin: Step;
  readonly end: Step;
}

const fault = (inject: FaultSpec) => ({
  begin: { inject, as: "fault" },
  end: { undo: "fault" },
});

/** What can have broken, by its name in a link. */
export const breakdowns = {
  etcd: { label: "etcd was away", words: "etcd is away", ...fault({ kind: "etcdDown" }) },
  cut: {
    label: "leader lost etcd",
    words: "lnd-1 is cut off from etcd",
    ...fault({ kind: "blackhole", link: "lnd-1:etcd" }),
  },
  kill: {
    label: "leader crashed",
    words: "lnd-1 has no power",
    begin: { kill: "lnd-1" },
    end: { start: "lnd-1" },
  },
  freeze: {
    label: "leader froze",
    words: "lnd-1 is frozen",
    begin: { pause: "lnd-1" },
    end: { resume: "lnd-1" },
  },
  stop: {
    label: "leader was stopped",
    words: "lnd-1 is stopped",
    begin: { stop: "lnd-1" },
    end: { start: "lnd-1" },
  },
  member: {
    label: "one member crashed",
    words: "lnd-1's etcd member is down",
    begin: { kill: "etcd-1" },
    end: { start: "etcd-1" },
  },
} as const satisfies Record<string, Breakdown>;

/** A reader's cluster and what happened to it, as entered in the form. */
export type Night = Readonly<
  Record<"conf" | "probe" | "nodes" | "members" | "broke" | "seconds" | "tries", string>
>;

/** What the form shows at first: lnd's defaults. */
export const exampleNight: Night = {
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
  broke: "etcd",
  seconds: "45",
  tries: "20",
};

/** The lines that matter for a run. Others may hold passwords, and never get into a link. */
const sharedLine =
  /^\s*(cluster\.(leader-\S+|enable-leader-election)|healthcheck\.leader\.\w+|db\.backend)\s*=/;

/** The part of a link after `#`. */
export function writeNightLink(night: Night): string {
  const conf = night.conf
    .split(/\r?\n/)
    .filter((line) => sharedLine.test(line))
    .join("\n");
  return `cluster&${new URLSearchParams({ ...night, conf })}`;
}

/** Reads such a link; what it leaves out is as in the example. */
export function readNightLink(hash: string): Night {
  const given = [...new URLSearchParams(hash)].filter(([name]) =>
    Object.hasOwn(exampleNight, name),
  );
  return { ...exampleNight, ...Object.fromEntries(given) };
}
