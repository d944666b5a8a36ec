import { eventWords, type TimelineEvent } from "@leaderlab/cluster/state";
import { formatDuration, formatTime } from "../../src/view/format-time.ts";
import { describeFault } from "../../src/view/story.ts";
import { make, type PageChild } from "../dom/elements.ts";
import type { Player } from "../player/player.ts";
import { select } from "./fault-form.ts";

/** The maximum number of events listed. Moving the cursor back reveals older ones. */
const maxListedEvents = 200;

/** A collapsible list of all events up to the cursor, newest first. */
export class EventList {
  #isExpanded = false;
  #nodeFilter = "";

  draw(player: Player, onJump: (atMs: number) => void, onChange: () => void): PageChild {
    const onToggle = ({ target }: Event) => {
      const { open } = target as HTMLDetailsElement;
      if (open === this.#isExpanded) return;
      this.#isExpanded = open;
      onChange();
    };
    return make(
      "details",
      { class: "all-events", "data-key": "events", ontoggle: onToggle, open: this.#isExpanded },
      make("summary", {}, "All events"),
      ...(this.#isExpanded ? this.#drawEvents(player, onJump, onChange) : []),
    );
  }

  #drawEvents(
    player: Player,
    onJump: (atMs: number) => void,
    onChange: () => void,
  ): readonly PageChild[] {
    const { events, cursorMs, state } = player;
    const listedEvents: TimelineEvent[] = [];
    for (
      let index = events.length - 1;
      index >= 0 && listedEvents.length < maxListedEvents;
      index--
    ) {
      const event = events[index] as TimelineEvent;
      // Collapse consecutive invoices with the same result into the first.
      if (event.kind.startsWith("invoice") && events[index - 1]?.kind === event.kind) continue;
      if (event.atMs <= cursorMs + 0.5 && this.#matchesFilter(event)) listedEvents.push(event);
    }
    const names = state.nodes.map(({ name }) => [name, name] as const);
    return [
      select("Node", [["", "all"], ...names], this.#nodeFilter, ({ target }) => {
        this.#nodeFilter = (target as HTMLSelectElement).value;
        onChange();
      }),
      make(
        "ol",
        { class: "events", "data-part": "events" },
        ...listedEvents.map((event) => drawEvent(event, player, onJump)),
      ),
    ];
  }

  #matchesFilter(event: TimelineEvent): boolean {
    if (this.#nodeFilter === "") return true;
    if (event.kind === "failover") return [event.from, event.to].includes(this.#nodeFilter);
    return "node" in event && event.node === this.#nodeFilter;
  }
}

/**
 * Describes a failover by its downtime, because the event's own duration only starts once the old
 * leader is known to be gone.
 */
function describeFailover(
  event: TimelineEvent,
  { outages, presentMs }: Player,
): string | undefined {
  if (event.kind !== "failover") return undefined;
  const { from, to, atMs, durationMs } = event;
  const outage = outages.findLast(({ fromMs }) => fromMs <= atMs);
  const endMs = outage?.toMs ?? presentMs;
  if (outage === undefined || endMs < atMs - durationMs) return undefined;
  return `failover ${from} → ${to}: downtime: ${formatDuration(endMs - outage.fromMs)}`;
}

function drawEvent(
  event: TimelineEvent,
  player: Player,
  onJump: (atMs: number) => void,
): PageChild {
  const { words: caption, tone } = eventWords(event, describeFault);
  return make(
    "li",
    { "data-kind": event.kind, class: tone },
    make(
      "button",
      { type: "button", onclick: () => onJump(event.atMs) },
      make("span", { class: "moment" }, formatTime(event.atMs, undefined)),
      make(
        "span",
        {},
        "node" in event ? `${event.node} ${caption}` : (describeFailover(event, player) ?? caption),
      ),
    ),
  );
}
