import { formatSeconds } from "@leaderlab/clock";
import type { InvariantReport, InvariantStatus, WindowSummary } from "@leaderlab/cluster-core";
import { UsageError } from "@leaderlab/options";
import { pluralize } from "@leaderlab/text";
import { toggle } from "../command-line/flag.ts";
import { formatMissing, formatSplitBrain, verdictCodes } from "../terminal/verdict-text.ts";
import { LabError } from "./lab-api.ts";
import type { LabCommand } from "./lab-command.ts";

const flags = { verbose: toggle("List every invariant.") };

/** Implements `leaderlab invariants`, which reports on the invariants of a running lab. */
export const invariantsCommand: LabCommand<typeof flags> = {
  about:
    "Checks the lab's invariants: the guarantees that lnd and etcd must keep under any fault, such as electing nodes in queue order. It also lists the periods in which two nodes served, none did, or a leader had no key, which happen with real lnd too.",
  notes:
    "Exit code 0: every exercised invariant holds; 1: one was violated; 2: none has been exercised yet, or the lab cannot be reached.",
  flags,
  examples: ["", "--verbose"],
  async run({ api, args, flags: { verbose } }) {
    if (args.length > 0) throw new UsageError("this command takes no arguments");
    const report = await api.get<Partial<InvariantReport> | null>("invariants");
    if (!isReport(report)) {
      throw new LabError("the response is not an invariant report; check --api");
    }
    const { invariants, windows, verdict, missing } = report;
    const exercisedCount = invariants.filter(({ holds }) => holds !== null).length;
    const conclusion = {
      pass: [
        `Exercised ${exercisedCount} of ${pluralize(invariants.length, "invariant")}; none was violated.`,
      ],
      fail: ["An invariant was violated."],
      inconclusive: formatMissing(missing),
    }[verdict];
    const overlap = windows.find(({ window }) => window === "overlap");
    const lines = [
      ...(verbose
        ? [...invariants.flatMap(formatInvariant), "", ...windows.map(formatWindow), ""]
        : formatFindings(report)),
      ...formatSplitBrain(overlap?.open.length ? Infinity : (overlap?.longestMs ?? 0)),
      ...conclusion,
      ...(verbose ? [] : ["--verbose describes each invariant, and how to exercise it."]),
    ];
    const json = { version: 1, status: verdict, ...report };
    return { json, text: lines.join("\n"), code: verdictCodes[verdict] };
  },
};

function isReport(reply: Partial<InvariantReport> | null): reply is Required<InvariantReport> {
  const { invariants, windows, verdict, missing } = reply ?? {};
  return (
    Array.isArray(invariants) &&
    invariants.every((status) => Array.isArray(status?.violations)) &&
    Array.isArray(windows) &&
    windows.every((summary) => Array.isArray(summary?.open)) &&
    Array.isArray(missing) &&
    verdict !== undefined &&
    Object.hasOwn(verdictCodes, verdict)
  );
}

/** Lists the violations, the windows that occurred, and the names of the other invariants. */
function formatFindings({ invariants, windows }: InvariantReport): readonly string[] {
  const listNames = (label: string, result: true | null) => {
    const names = invariants.filter(({ holds }) => holds === result).map(({ name }) => name);
    return names.length === 0 ? [] : [`${label}: ${names.join(", ")}.`];
  };
  return [
    ...invariants.filter(({ holds }) => holds === false).flatMap(formatInvariant),
    ...windows.filter(({ count, open }) => count > 0 || open.length > 0).map(formatWindow),
    ...listNames("Held", true),
    ...listNames("Not exercised", null),
  ];
}

function formatInvariant(status: InvariantStatus): readonly string[] {
  const { name, says: description, holds, violations, checks, missing } = status;
  const label = holds === null ? "unknown" : holds ? "holds" : "broken";
  const count = holds === true && checks !== undefined ? ` (${pluralize(checks, "check")})` : "";
  const details = [
    ...violations.map(({ seq, message }) => `event ${seq}: ${message}`),
    ...(missing ? [missing] : []),
  ];
  return [
    `${label.padEnd(7)}  ${name}: ${description}${count}`,
    ...details.map((line) => `           ${line}`),
  ];
}

function formatWindow({ window, count, totalMs, longestMs, open: [open] }: WindowSummary): string {
  const ongoingSuffix =
    open === undefined ? "" : `; open now for ${formatSeconds(open.durationMs, 1)}`;
  return `${window}: ${count}, longest ${formatSeconds(longestMs, 1)}, total ${formatSeconds(totalMs, 1)}${ongoingSuffix}`;
}
