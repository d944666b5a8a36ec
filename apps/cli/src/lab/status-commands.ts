import { existsSync } from "node:fs";
import { dirname } from "node:path";
import { poll } from "@leaderlab/clock";
import type { LabStatus, NodeDetails } from "@leaderlab/lab-core";
import {
  formatStartCommand,
  getLabPaths,
  isLabRunning,
  type NodeInfo,
  readExitReason,
  readLabInfo,
} from "@leaderlab/lab-core/folder";
import { judgeEvents } from "@leaderlab/lnd-sim/judge-events";
import { CommandError, UsageError } from "@leaderlab/options";
import { formatTable, pluralize } from "@leaderlab/text";
import { toggle } from "../command-line/flag.ts";
import { escapeStrings } from "../terminal/escaping-terminal.ts";
import { verdictCodes } from "../terminal/verdict-text.ts";
import { timeoutMs, tryReadStatus } from "./find-lab.ts";
import type { LabCommand, LabCommandResult } from "./lab-command.ts";
import { readRoles } from "./read-roles.ts";

const formatFolder = (dir: string | null) => (dir === null ? "" : ` in ${dir}`);

function rejectArguments(args: readonly string[]): void {
  if (args.length > 0)
    throw new UsageError("expected no arguments; name a lab's folder with --dir");
}

const statusFlags = {
  strict: toggle(
    "Wait for your app to catch up. Exit code 0: it missed nothing; 1: it missed a change; 2: there is nothing to check, or no node is running.",
  ),
  verbose: toggle("With --strict: also show the paths and nodes."),
};

/** Implements `leaderlab status`. */
export const statusCommand: LabCommand<typeof statusFlags> = {
  about:
    "Shows the lab's state, nodes, channels, pending closes and log folder, the invoice and payment updates that your app missed, and hints about your app's failed calls. Without --strict, it exits with 1 only if the lab is not running.",
  flags: statusFlags,
  examples: ["--dir .lab", "--strict --dir .lab"],
  async run({ api, args, style, columns, flags: { strict, verbose } }) {
    rejectArguments(args);
    // This route responds once the app has caught up, or has run out of time.
    if (strict) await api.get("missed-events");
    const status = await api.get<LabStatus>("lab");
    const events = describeEvents(status, strict);
    const { pid, dir, height, nodes, channels, hints, leader, envPath } = status;
    const isCluster = nodes.filter(({ role }) => role === "node").length > 1;
    const logPath = nodes[0]?.logPath;
    const details = [
      [
        `the lab${formatFolder(dir)} is running as process ${pid}`,
        `program ${status.program}`,
        `API     ${api.url}`,
        ...(logPath === undefined ? [] : [`logs    ${dirname(logPath)}`]),
        ...(envPath ? [`env     ${envPath}`] : []),
        ...(isCluster ? [`leader  ${leader ?? "none"}`] : []),
        ...(status.postgres ? [`db      Postgres is ${status.postgres}`] : []),
        ...(height === null ? [] : [`height  ${height}`]),
      ],
      formatNodes(nodes, columns, isCluster ? await readRoles(api, style) : undefined),
    ];
    const sections = [
      ...(strict && !verbose ? [] : details),
      formatChannels(channels, columns),
      formatPendingCloses(status, columns),
      formatReleased(status, columns),
      events.lines,
      hints.map((hint) => `hint: ${hint}`),
    ];
    const json = { isRunning: true, apiUrl: api.url, ...status };
    const result = { json, text: joinSections(sections) };
    return strict ? withVerdict(result, events.status) : result;
  },
  whenStopped(dir, { args, columns, flags: { strict } }) {
    rejectArguments(args);
    const paths = getLabPaths(dir);
    const nodes = (readLabInfo(paths)?.nodes ?? []).map((node) => ({ ...node, state: null }));
    const exitReason = escapeStrings(readExitReason(paths));
    const summary = [
      `the lab in ${paths.dir} is stopped; start it with \`${formatStartCommand(dir)}\``,
      ...(exitReason === undefined ? [] : [`reason  ${exitReason}`]),
      ...(existsSync(paths.logs) ? [`logs    ${paths.logs}`] : []),
    ];
    const text = joinSections([summary, formatNodes(escapeStrings(nodes), columns)]);
    const result = { json: { isRunning: false, dir: paths.dir, exitReason, nodes }, text, code: 1 };
    return strict ? withVerdict(result, "inconclusive") : result;
  },
};

/** Implements `leaderlab down`. */
export const downCommand: LabCommand = {
  about:
    "Stops the lab, and returns when its ports and folder are free. A stored lab keeps everything. It asks the lab through its API, and never signals a process.",
  flags: {},
  examples: ["--dir .lab"],
  async run({ api, args, clock }) {
    rejectArguments(args);
    const { pid, dir } = await api.get<LabStatus>("lab");
    await api.post("lab/stop");
    const hasStopped = await poll(
      clock,
      async () => {
        if ((await tryReadStatus(api, clock))?.pid === pid) return false;
        // The folder may have been deleted, or be on another machine.
        return dir === null || !(await isLabRunning(dir).catch(() => false));
      },
      { timeoutMs },
    );
    if (!hasStopped) throw new CommandError(`the lab, process ${pid}, is still stopping`);
    return { json: { isRunning: false, dir }, text: `the lab${formatFolder(dir)} has stopped` };
  },
  whenStopped(dir, { args }) {
    rejectArguments(args);
    const json = { isRunning: false, dir: getLabPaths(dir).dir };
    return { json, text: "the lab is not running" };
  },
};

function formatNodes(
  nodes: readonly (NodeInfo & Partial<Pick<NodeDetails, "state" | "isPaused">>)[],
  columns: number | undefined,
  roles?: ReadonlyMap<string, string>,
): string[] {
  // On a terminal, columns with repeated values are omitted so that the role fits. Pipes get them all.
  const isCompact = columns !== undefined && roles !== undefined;
  const hasOneVersion = new Set(nodes.map(({ version }) => version)).size === 1;
  const sharedVersion = isCompact && hasOneVersion ? nodes[0]?.version : undefined;
  const rows = nodes.map(({ name, state, isPaused, version, grpcHost, restUrl, alias, flags }) => [
    name,
    isPaused ? "paused" : (state ?? "stopped"),
    sharedVersion ? "" : (version ?? ""),
    grpcHost,
    restUrl,
    roles?.get(name) ?? "",
    isCompact && alias === name ? "" : (alias ?? ""),
    flags?.join(" ") ?? "",
  ]);
  const head = ["node", "state", "lnd", "gRPC", "REST", "role", "alias", "flags"];
  const table = formatTable(head, rows, columns);
  return sharedVersion ? [...table, `All nodes run lnd ${sharedVersion}.`] : table;
}

function formatChannels(channels: LabStatus["channels"], columns: number | undefined): string[] {
  const format = (satoshis: number) => satoshis.toLocaleString("en-US");
  const rows = channels.map((channel) => [
    `${channel.from} → ${channel.to}`,
    channel.status,
    format(channel.capacity),
    `${format(channel.fromBalance)} / ${format(channel.toBalance)}`,
    channel.inFlight === 0 ? "" : format(channel.inFlight),
    channel.channelPoint,
  ]);
  return formatTable(
    ["channel", "state", "capacity", "balances", "in flight", "point"],
    rows,
    columns,
  );
}

function formatPendingCloses({ pendingCloses }: LabStatus, columns: number | undefined): string[] {
  const rows = pendingCloses.map(({ from, to, isForceClosed, blocksLeft, channelPoint }) => [
    `${from} → ${to}`,
    isForceClosed ? "force" : "cooperative",
    blocksLeft === 0 ? "" : `in ${pluralize(blocksLeft, "block")}`,
    channelPoint,
  ]);
  return formatTable(["pending close", "kind", "next step", "point"], rows, columns);
}

function formatReleased({ releasedInvoices }: LabStatus, columns: number | undefined): string[] {
  const rows = releasedInvoices.map(({ payee, paidSatoshis, canCollect, paymentHash }) => [
    payee,
    paidSatoshis.toLocaleString("en-US"),
    canCollect ? "collect-payment" : "its channel",
    paymentHash,
  ]);
  return formatTable(["released at", "uncollected", "waits for", "hash"], rows, columns);
}

function withVerdict(
  { json, text }: { readonly json: object; readonly text: string },
  status: keyof typeof verdictCodes,
): LabCommandResult {
  return { json: { version: 1, status, ...json }, text, code: verdictCodes[status] };
}

/** Judges whether the app missed any events, and returns the verdict with the lines to print. */
function describeEvents({ missedEvents, eventCounts, unknowns }: LabStatus, hasWaited: boolean) {
  const { sent, pending, unresolved, spontaneous, deposits, foreign, untracked } = eventCounts;
  const report = {
    missed: missedEvents,
    sentCount: sent,
    pendingCount: pending,
    unresolvedCount: unresolved,
    spontaneousCount: spontaneous,
    depositCount: deposits,
    foreignCount: foreign,
    untrackedCount: untracked,
  };
  const { status, message } = judgeEvents(report, unknowns);
  const isDecided =
    hasWaited || untracked > 0 || status === "fail" || (status === "pass" && pending === 0);
  const lines = isDecided ? [message] : [];
  if (pending > 0) {
    lines.push(
      `… Your app has not been sent ${pluralize(pending, "recent change")} yet, and still has time to catch up. Run status again in a few seconds.`,
    );
  }
  return { status, lines };
}

function joinSections(sections: readonly (readonly string[])[]): string {
  return sections.flatMap((lines) => (lines.length === 0 ? [] : [lines.join("\n")])).join("\n\n");
}
