import { latestRelease } from "@leaderlab/lnd-node/release";
import { defaultTakeover, recommendedProbe } from "@leaderlab/lnd-timing";

/**
 * The fields of "Your cluster" with their initial values, whose timings are lnd's defaults. The keys
 * are also the link's parameter names.
 */
export const exampleForm = {
  conf: [
    "[db]",
    "db.backend=etcd",
    "db.etcd.host=127.0.0.1:2379",
    "",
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
  probe: recommendedProbe.command as string,
  latency: "0",
  takeover: String(defaultTakeover.maxMs / 1000),
  version: latestRelease.version,
};

export type ClusterForm = Readonly<typeof exampleForm>;

/** The further parameters of a link to one run, with their defaults. `run` counts from 1. */
const runDefaults = { nodes: "3", members: "1", broke: "etcd", seconds: "45", run: "1" };

/** One simulated run of the user's cluster, as a link names it. */
export type RunLink = ClusterForm & Readonly<typeof runDefaults>;

/**
 * Matches the lines that affect the answers. Other lines may contain passwords, so they are never
 * put in a link.
 */
const shareableLinePattern =
  /^\s*(cluster\.(leader-\S+|enable-leader-election)|healthcheck\.leader\.\w+|db\.(backend|use-native-sql))\s*=/;

/** Returns the URL fragment for a form or a run. */
export function writeClusterLink(values: ClusterForm | RunLink): string {
  const isHeader = (line: string) => /^\s*\[[\w ]*\]\s*$/.test(line);
  // lnd rejects an option in the wrong section, so each line keeps its header.
  const conf = values.conf
    .split(/\r?\n/)
    .filter((line) => isHeader(line) || shareableLinePattern.test(line))
    .filter((line, index, lines) => !isHeader(line) || !isHeader(lines[index + 1] ?? line))
    .join("\n");
  return `cluster&${new URLSearchParams({ ...values, conf })}`;
}

/** Parses a URL fragment. Missing parameters get their initial values. */
export function readClusterLink(hash: string): ClusterForm {
  return readParams(hash, exampleForm);
}

/** Parses a URL fragment. Returns undefined unless it names a run. */
export function readRunLink(hash: string): RunLink | undefined {
  const params = new URLSearchParams(hash);
  if (!params.has("run")) return undefined;
  const link = readParams(hash, { ...exampleForm, ...runDefaults });
  // Links from version 0.6 and earlier can replace one line of lnd.conf, or the probe.
  const line = params.get("with");
  if (line === null) return link;
  return shareableLinePattern.test(line)
    ? { ...link, conf: `${link.conf}\n${line}` }
    : { ...link, probe: line };
}

function readParams<Values extends object>(hash: string, defaults: Values): Values {
  const params = [...new URLSearchParams(hash)].filter(([name]) => Object.hasOwn(defaults, name));
  return { ...defaults, ...Object.fromEntries(params) };
}
