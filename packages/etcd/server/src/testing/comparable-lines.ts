import { configTexts } from "../common/config-texts.ts";

/** The info-level messages that are compared, because they show how the configuration was read. */
const comparedInfoMessages = new Set([
  "Running: ",
  "recognized and used environment variable",
  "loaded server configuration, other configuration command line flags and environment variables will be ignored if provided",
]);
/**
 * Messages that are ignored, because they depend on peer sockets or on the speed and size of the
 * machine.
 */
const ignoredMessages = new Set<string>([
  configTexts.quotaExceedsHeap,
  "closing peer listener",
  "creating peer listener failed",
  "Failed to detect schema version",
  "failed to update storage version",
  "failed to update cluster version",
  "failed to publish local member to cluster through raft",
  "apply request took too long",
  "slow fdatasync",
  "leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk",
  "waiting for ReadIndex response took too long, retrying",
]);

/** Marks where comparison stops: at the shutdown, a stack trace or the help text. */
const endsAt =
  /^.*received signal; shutting down|^\n?goroutine \d+ \[|^Usage:$|^\nMember:$|^Git SHA:/m;

/**
 * Normalises etcd's output for comparison with a recording. It drops timestamps, callers, unrelated
 * messages and the body of the help text.
 */
export function comparableLines(stream: string): string[] {
  const end = endsAt.exec(stream);
  const lines = stream.slice(0, end?.index ?? stream.length).split("\n");
  const kept = lines
    .filter((line) => line !== "" && !/ready to serve|serving client|WARNING: \[core\]/.test(line))
    .flatMap((line) => (line.startsWith('{"level"') ? logLine(line) : consoleLine(line)));
  const label = /Usage|Member|Git SHA/.exec(end?.[0] ?? "")?.[0];
  return label === undefined ? kept : [...kept, `${label} …`];
}

/**
 * Strips the timestamp and caller from a console-format line. Other lines are returned unchanged.
 */
function consoleLine(line: string): string[] {
  const [, level, entry = ""] = /^[0-9-]+T[0-9:.]+Z\t(\w+)\t(.*)$/.exec(line) ?? [];
  if (level === undefined) return [line];
  const [message = "", fields = ""] = entry.split("\t").slice(1);
  if (level === "info" && !comparedInfoMessages.has(message)) return [];
  return [`${level} ${message} ${fields.replace(/(?<="args": \[")[^"]*/, "etcd")}`];
}

function logLine(line: string): string[] {
  const { ts: _ts, caller: _caller, stacktrace: _stack, ...entry } = JSON.parse(line);
  if (entry.logger !== undefined || ignoredMessages.has(entry.msg)) return [];
  if ((entry.level === "info" || entry.level === "debug") && !comparedInfoMessages.has(entry.msg))
    return [];
  if (entry.msg === "Running: ") entry.args = ["etcd", ...entry.args.slice(1)];
  if (entry["certificate-validity-bound-not-after"])
    entry["certificate-validity-bound-not-after"] = "";
  return [JSON.stringify(entry)];
}
