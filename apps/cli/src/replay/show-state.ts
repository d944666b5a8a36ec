import { formatSeconds } from "@leaderlab/clock";
import { parseTimeline } from "@leaderlab/cluster-core";
import {
  type ClusterState,
  type NodeState,
  placeOf,
  StateHistory,
} from "@leaderlab/cluster-core/state";
import { describeFault, FaultError } from "@leaderlab/cluster-faults";
import { decodeText } from "@leaderlab/files";
import { InputError } from "@leaderlab/options";
import { formatTable } from "@leaderlab/text";
import { readInputFile } from "../files/read-file.ts";
import { escapeStrings } from "../terminal/escaping-terminal.ts";
import { formatJsonReport } from "../terminal/json-report.ts";
import type { ExitStatus, Terminal } from "../terminal/terminal.ts";
import { wrapColumns } from "../terminal/wrap-columns.ts";
import { isFileError } from "./is-file-error.ts";
import { warnIfIncomplete } from "./warn-if-incomplete.ts";

/** Size limit for the recording, which is loaded into memory. */
const maxBytes = 256 * 1024 * 1024;

interface StateOptions {
  readonly path: string;
  readonly atMs: number;
  readonly isJson: boolean;
}

/** Prints the cluster's state at time `atMs` of a recording. */
export function showState({ path, atMs, isJson }: StateOptions, terminal: Terminal): ExitStatus {
  try {
    const file = parseTimeline(decodeText(readInputFile(path, maxBytes)), path);
    const { events } = file;
    const omitted = warnIfIncomplete(file, terminal);
    const history = new StateHistory(events);
    const count = history.countUntil(atMs);
    const state = escapeStrings(history.after(count));
    const heading = `After ${formatSeconds(atMs)}, ${count} of ${events.length} events:`;
    const hasEtcd = events.some(({ kind }) => kind === "etcdStarted" || kind === "etcdStopped");
    // Describing the state also validates it, so it is done for JSON too.
    const text = `${[heading, ...describeState(state, atMs, hasEtcd)].join("\n")}\n`;
    const json = { atMs, events: count, ...selectFields(history.after(count)) };
    terminal.out(
      isJson
        ? formatJsonReport({ ...json, ...(omitted.length > 0 && { omitted }) })
        : wrapColumns(text, terminal.columns),
    );
    return { code: 0 };
  } catch (error) {
    // The parser checks only the fields that all events share.
    if (error instanceof TypeError || error instanceof FaultError) {
      throw new InputError(`${path} has an invalid event: ${escapeStrings(error.message)}`);
    }
    throw isFileError(error) ? new InputError(error.message) : error;
  }
}

/** Returns what the JSON report has of a state. A server that the cluster lacks is left out. */
function selectFields(state: ClusterState) {
  const { nodes, queue, isEtcdRunning, members, isPostgresRunning, isBitcoindDown } = state;
  const { faults, windows } = state;
  const servers = { ...(members.length > 0 && { members }), isPostgresRunning, isBitcoindDown };
  return { nodes, queue, isEtcdRunning, ...servers, faults, windows };
}

function listOutages(state: ClusterState, hasEtcd: boolean): readonly string[] {
  const members = state.members
    .filter(({ isRunning, isPaused }) => !isRunning || isPaused)
    .map(({ name, isPaused }) => `${name} is ${isPaused ? "paused" : "down"}`);
  return [
    ...(hasEtcd && !state.isEtcdRunning ? ["etcd is down"] : members),
    ...(state.isPostgresRunning === false ? ["Postgres is not answering"] : []),
    ...(state.isBitcoindDown ? ["bitcoind is down"] : []),
  ];
}

function describeState(state: ClusterState, atMs: number, hasEtcd: boolean): readonly string[] {
  const rows = state.nodes.map((node) => [node.name, describeNode(node, state)]);
  return [
    ...formatTable([], rows).map((line) => `  ${line}`),
    ...listOutages(state, hasEtcd).map((outage) => `  ${outage}`),
    ...state.faults.map(({ spec }) => `  ${describeFault(spec)}`),
    ...state.windows.map(({ window, nodes, sinceMs }) => {
      const duration = `for ${formatSeconds(atMs - sinceMs, 2)}`;
      return `  ${[window, ...nodes].join(" ")} ${duration}`;
    }),
  ];
}

function describeNode(node: NodeState, state: ClusterState): string {
  const position = placeOf(node, state);
  const key = position === 0 ? "no key in etcd" : `key ${position} of ${state.queue.length}`;
  return [node.state ?? node.status, ...(node.isPaused ? ["paused"] : []), key].join(", ");
}
