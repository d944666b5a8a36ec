import { existsSync } from "node:fs";
import { dirname } from "node:path";
import type { LabStatus, NodeDetails } from "@leaderlab/lab";
import {
  getLabPaths,
  isLabRunning,
  type NodeInfo,
  quote,
  readLabInfo,
} from "@leaderlab/lab/folder";
import { pluralize } from "@leaderlab/options";
import { CommandError, UsageError } from "../command-line/usage-error.ts";
import { escapeStrings } from "../terminal/escaping-terminal.ts";
import { pollUntil, tryReadStatus } from "./find-lab.ts";
import type { LabCommand } from "./lab-command.ts";

const formatFolder = (dir: string | null) => (dir === null ? "" : ` in ${dir}`);

function rejectArguments(args: readonly string[]): void {
  if (args.length > 0)
    throw new UsageError("expected no arguments; name a lab's folder with --dir");
}

/** Implements `leaderlab status`. */
export const statusCommand: LabCommand = {
  about:
    "Shows whether the lab is running, its nodes and channels, where their logs are, what your app was never told, and hints about its calls that failed. It exits with 1 if the lab is not running.",
  flags: {},
  examples: ["--dir .lab"],
  async run({ api, args }) {
    rejectArguments(args);
    const status = await api.get<LabStatus>("lab");
    const { pid, dir, height, nodes, channels, hints, leader, envPath } = status;
    const isCluster = nodes.filter(({ role }) => role === "node").length > 1;
    const logPath = nodes[0]?.logPath;
    const sections = [
      [
        `the lab${formatFolder(dir)} is running as process ${pid}`,
        `API     ${api.url}`,
        ...(logPath === undefined ? [] : [`logs    ${dirname(logPath)}`]),
        ...(envPath ? [`env     ${envPath}`] : []),
        ...(isCluster ? [`leader  ${leader ?? "none"}`] : []),
        ...(height === null ? [] : [`height  ${height}`]),
      ],
      formatNodes(nodes),
      formatChannels(channels),
      formatDeliveries(status),
      hints.map((hint) => `hint: ${hint}`),
    ];
    return { json: { isRunning: true, apiUrl: api.url, ...status }, text: joinSections(sections) };
  },
  whenStopped(dir, args) {
    rejectArguments(args);
    const paths = getLabPaths(dir);
    const nodes = (readLabInfo(paths)?.nodes ?? []).map((node) => ({ ...node, state: null }));
    const summary = [
      `the lab in ${paths.dir} is stopped; start it with \`leaderlab up --dir ${quote(dir)}\``,
      ...(existsSync(paths.logs) ? [`logs    ${paths.logs}`] : []),
    ];
    const text = joinSections([summary, formatNodes(escapeStrings(nodes))]);
    return { json: { isRunning: false, dir: paths.dir, nodes }, text, code: 1 };
  },
};

/** Implements `leaderlab down`. */
export const downCommand: LabCommand = {
  about:
    "Stops the lab, and returns when its ports and its folder are free. A stored lab keeps everything. It asks the lab through its API, and never signals a process.",
  flags: {},
  examples: ["--dir .lab"],
  async run({ api, args, clock }) {
    rejectArguments(args);
    const { pid, dir } = await api.get<LabStatus>("lab");
    await api.post("lab/stop");
    const hasStopped = await pollUntil(clock, async () => {
      if ((await tryReadStatus(api, clock))?.pid === pid) return false;
      // The folder may have been deleted, or be on another machine.
      return dir === null || !(await isLabRunning(dir).catch(() => false));
    });
    if (!hasStopped) throw new CommandError(`the lab, process ${pid}, is still stopping`);
    return { json: { isRunning: false, dir }, text: `the lab${formatFolder(dir)} has stopped` };
  },
  whenStopped(dir, args) {
    rejectArguments(args);
    const json = { isRunning: false, dir: getLabPaths(dir).dir };
    return { json, text: "the lab is not running" };
  },
};

function formatNodes(
  nodes: readonly (NodeInfo & Partial<Pick<NodeDetails, "state" | "isPaused">>)[],
): string[] {
  const rows = nodes.map(({ name, state, isPaused, version, grpcHost, restUrl, alias, flags }) => [
    name,
    isPaused ? "paused" : (state ?? "stopped"),
    version ?? "",
    grpcHost,
    restUrl,
    alias ?? "",
    flags?.join(" ") ?? "",
  ]);
  return formatTable(["node", "state", "lnd", "gRPC", "REST", "alias", "flags"], rows);
}

function formatChannels(channels: LabStatus["channels"]): string[] {
  const format = (satoshis: number) => satoshis.toLocaleString("en-US");
  const rows = channels.map((channel) => [
    `${channel.from} → ${channel.to}`,
    channel.status,
    format(channel.capacity),
    `${format(channel.fromBalance)} / ${format(channel.toBalance)}`,
    channel.inFlight === 0 ? "" : format(channel.inFlight),
    channel.channelPoint,
  ]);
  return formatTable(["channel", "state", "capacity", "balances", "in flight", "point"], rows);
}

const maxMissesShown = 10;

/** A lab of an earlier version has neither field. */
function formatDeliveries({ missedEvents = [], eventCounts }: Partial<LabStatus>): string[] {
  const { sent = 0, pending = 0 } = eventCounts ?? {};
  const lines = missedEvents
    .slice(0, maxMissesShown)
    .flatMap(({ message, cause }) => [`✗ ${message}`, `  ${cause}`]);
  if (missedEvents.length > maxMissesShown)
    lines.push(`✗ And ${missedEvents.length - maxMissesShown} more. Add --json to list them all.`);
  if (pending > 0) {
    lines.push(
      `… Your app has not been sent ${pluralize(pending, "update")} yet, and still has time to catch up. Run status again in a few seconds.`,
    );
  }
  if (lines.length > 0 || sent === 0) return lines;
  return [
    `✓ Your app was sent ${pluralize(sent, "update")} of its invoices and payments, and missed none.`,
  ];
}

/** Aligns the columns, and leaves out those that are empty. */
function formatTable(head: readonly string[], rows: readonly (readonly string[])[]): string[] {
  const columns = [...head.keys()].filter((column) => rows.some((row) => row[column] !== ""));
  const lines = rows.length === 0 ? [] : [head, ...rows];
  const width = (column: number) => Math.max(...lines.map((line) => line[column]?.length ?? 0));
  return lines.map((line) =>
    columns
      .map((column) => (line[column] ?? "").padEnd(width(column)))
      .join("  ")
      .trimEnd(),
  );
}

function joinSections(sections: readonly (readonly string[])[]): string {
  return sections.flatMap((lines) => (lines.length === 0 ? [] : [lines.join("\n")])).join("\n\n");
}
