import { type Clock, formatTimeOfDay } from "@leaderlab/clock";
import type { TimelineEvent } from "@leaderlab/cluster-core";
import { type EventTone, eventWords } from "@leaderlab/cluster-core/state";
import { describeFault } from "@leaderlab/cluster-faults";
import { escapeStrings } from "./escaping-terminal.ts";
import type { Style } from "./style.ts";

/** Renders an event as one line with the time of day, the node and a description. */
export function renderEvent(
  rawEvent: TimelineEvent,
  style: Style,
  clock: Pick<Clock, "timeZone">,
): string {
  const event = escapeStrings(rawEvent);
  const node = "node" in event ? event.node : "";
  const { words, tone } = eventWords(event, describeFault);
  return `  ${style.dim(formatTimeOfDay(event.unixMs, clock))}  ${node.padEnd(7)} ${colorize(words, tone, style)}\n`;
}

/** Colors the description of an event by its tone. */
export function colorize(words: string, tone: EventTone, style: Style): string {
  if (tone === "plain") return words;
  return tone === "lead" ? style.bold(words) : style[tone](words);
}
