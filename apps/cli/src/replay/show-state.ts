import { formatSeconds } from "@leaderlab/clock";
import { describeFault, FaultError, parseTimeline } from "@leaderlab/cluster";
import { type ClusterState, type NodeState, placeOf, StateHistory } from "@leaderlab/cluster/state";
import { decodeText, readFile } from "../files/read-file.ts";
import { escapeStrings } from "../terminal/escaping-terminal.ts";
import type { ExitStatus, Terminal } from "../terminal/terminal.ts";
import { isFileError } from "./is-file-error.ts";

/** Size limit for the recording, which is loaded into memory. */
const maxBytes = 256 * 1024 * 1024;

/** Prints the cluster's state at time `atMs` of a recording. */
export function showState(path: string, atMs: number, terminal: Terminal): ExitStatus {
  try {
    const { events } = parseTimeline(decodeText(readFile(path, maxBytes)), path);
    const history = new StateHistory(events);
    const count = history.countUntil(atMs);
    const state = escapeStrings(history.after(count));
    const heading = `After ${formatSeconds(atMs)}, ${count} of ${events.length} events:`;
    terminal.out(`${[heading, ...describeState(state, atMs)].join("\n")}\n`);
    return { code: 0 };
  } catch (error) {
    // The parser checks only the fields that all events share.
    if (error instanceof TypeError || error instanceof FaultError) {
      terminal.err(
        `leaderlab replay: ${path} has an invalid event: ${escapeStrings(error.message)}\n`,
      );
      return { code: 2 };
    }
    if (!isFileError(error)) throw error;
    terminal.err(`leaderlab replay: ${error.message}\n`);
    return { code: 2 };
  }
}

function describeState(state: ClusterState, atMs: number): readonly string[] {
  const width = Math.max(...state.nodes.map(({ name }) => name.length), 0);
  return [
    ...state.nodes.map((node) => `  ${node.name.padEnd(width)}  ${describeNode(node, state)}`),
    ...(state.isEtcdRunning ? [] : ["  etcd is down"]),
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
