import {
  breaks,
  type CheckOutcome,
  type CheckReport,
  type Finding,
  outcomeOf,
  type StateVerdict,
} from "@leaderlab/check-model";
import { type LndRelease, latestRelease } from "@leaderlab/lnd-node/release";
import type { ProbeSettings } from "@leaderlab/lnd-timing";
import { program } from "@leaderlab/text";
import { parse, stringify } from "yaml";

/** What `leaderlab check` says about a readiness probe. */
export interface ProbeVerdict {
  readonly outcome: CheckOutcome;
  /** The finding that keeps the probe from running in lnd's image, or else the most severe one. */
  readonly finding:
    | Pick<Finding, "rule" | "severity" | "message" | "advice" | "states">
    | undefined;
  /** The probe's result in each state. Empty if `check` could not run it. */
  readonly states: readonly (Pick<StateVerdict, "state" | "verdict"> & { isWrong: boolean })[];
  readonly timings: ProbeSettings | undefined;
  /** The shell's message, if it cannot parse the probe. */
  readonly syntaxError?: string | undefined;
  /** Whether it is a command that calls curl. Unlike YAML, a command is judged without an image. */
  readonly assumesCurl?: boolean;
  /** Whether it is a command that the shell can run, but which never calls lnd. */
  readonly ignoresLnd?: boolean;
  readonly usesWget?: boolean;
  /** The limit that it sets itself with `timeout`, in seconds. */
  readonly ownLimitSeconds?: number | undefined;
}

/** Whether a finding says that the image lacks `pipefail` or a program that the probe needs. */
export function isImageError({ rule, severity }: Pick<Finding, "rule" | "severity">): boolean {
  return severity === "error" && (rule === "PROBE003" || rule === "PROBE004");
}

/** Matches a line that starts with a probe's key. Matching across lines would take quadratic time. */
const yamlPattern =
  /^[ \t{-]*"?(\w+(Probe|Seconds|Threshold)|exec|command|httpGet|tcpSocket|grpc|apiVersion|containers|healthcheck)"?[ \t]*:/m;

/** lnd's default ports, by the names that charts commonly give them. */
const ports = Object.entries({
  8080: ["rest", "restapi", "http", "https", "api"],
  10009: ["grpc", "rpc"],
  9735: ["p2p", "peer", "lightning"],
}).flatMap(([port, names]) => names.map((name) => ({ name, containerPort: Number(port) })));

/** The last verdict, because the answers and each run need the same one. */
let last:
  | { readonly text: string; readonly release: LndRelease; readonly verdict: ProbeVerdict }
  | undefined;

/**
 * Judges a shell command as `check --command` does, or a `readinessProbe` block as `check` does in
 * a chart's values, with the release's image. Returns undefined for a blank text. Rejects with a message for the user.
 */
export async function judgeProbe(
  text: string,
  release = latestRelease,
): Promise<ProbeVerdict | undefined> {
  if (text.trim() === "") return undefined;
  if (last?.text !== text || last.release !== release)
    last = { text, release, verdict: await check(text, release) };
  return last.verdict;
}

async function check(text: string, release: LndRelease): Promise<ProbeVerdict> {
  const { checkProbe } = await import("@leaderlab/check-core/check-probe");
  const isYaml = yamlPattern.test(text);
  const report: CheckReport = await checkProbe(
    isYaml ? { values: toValues(text, release) } : { command: text.trim() },
  );
  const [mostSevere] = ["error", "warning", "note"].flatMap((severity) =>
    report.findings.filter((item) => item.severity === severity),
  );
  const rows = report.tables[0]?.rows ?? [];
  const problems = report.problems.join("\n");
  const ownLimit = /\btimeout["', ]+(\d+)\b/.exec(text)?.[1];
  return {
    outcome: outcomeOf(report),
    finding: report.findings.find(isImageError) ?? mostSevere,
    states: rows.map((row) => ({ state: row.state, verdict: row.verdict, isWrong: breaks(row) })),
    timings: report.probes[0]?.timings,
    syntaxError: /the script is not understood \((.*?)\); /.exec(problems)?.[1],
    assumesCurl: !isYaml && /\bcurl\b/.test(text),
    ignoresLnd: /no reachable command that queries lnd.*with --command/.test(problems),
    usesWget: /\bwget\b/.test(text),
    ownLimitSeconds: ownLimit === undefined ? undefined : Number(ownLimit),
  };
}

/** Puts a pasted probe, with or without its `readinessProbe` key, into an lnd container. */
function toValues(text: string, { version }: LndRelease): string {
  let document: Record<string, unknown>;
  try {
    document = Object(parse(text, { logLevel: "error" }));
  } catch (error) {
    const [reason] = (error as Error).message.split(/:?\n/);
    throw new Error(`This isn't valid YAML: ${reason}.`);
  }
  const { readinessProbe, ...rest } = document;
  const probe = readinessProbe ?? rest;
  const hasOtherKeys = probe !== rest && Object.keys(rest).length > 0;
  const handlers = ["exec", "httpGet", "tcpSocket", "grpc"].filter((key) => key in Object(probe));
  if (hasOtherKeys || handlers.length !== 1) {
    throw new Error(
      `Paste only the readinessProbe block, with one of exec, httpGet, tcpSocket and grpc. For a whole manifest, run “${program} check”.`,
    );
  }
  const image = `lightninglabs/lnd:v${version}-beta`;
  return stringify({ name: "lnd", image, ports, readinessProbe: probe });
}
