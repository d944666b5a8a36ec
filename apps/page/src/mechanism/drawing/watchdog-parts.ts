import { type DrawingInput, findKeyLoss, listStates, type Part } from "./drawing-input.ts";
import type { NodeFacts } from "./node-parts.ts";

/** Describes the watchdog on a node's machine. Undefined if the cluster has none. */
export function viewWatchdog({ node, view }: NodeFacts, input: DrawingInput): Part | undefined {
  if (!input.state.safeguards?.watchdog) return undefined;
  const shows = `${node.name}.watchdog`;
  if (view.appearance === "frozen")
    return { shows, states: ["frozen"], text: "frozen with its machine" };
  if (view.appearance !== "dead") return { shows, states: ["watching"], text: "watching lnd" };
  const fired = node.watchdogReason !== undefined;
  const revoked = findKeyLoss(node.lease, input)?.removedBy === "watchdog";
  if (!fired && !revoked) return { shows, states: ["idle"], text: "lnd is not running" };
  const actions = [fired && `killed lnd (${node.watchdogReason})`, revoked && "revoked its lease"];
  return {
    shows,
    states: listStates({ fired, revoked }),
    text: actions.filter(Boolean).join(" and "),
  };
}
