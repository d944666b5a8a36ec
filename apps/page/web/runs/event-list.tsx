import { eventWords, type TimelineEvent } from "@leaderlab/cluster-core/state";
import { useState } from "preact/hooks";
import { formatDuration, formatTime } from "../../src/view/format-time.ts";
import { describeFault } from "../../src/view/story.ts";
import type { Player } from "../player/player.ts";
import { Button } from "../ui/button.tsx";
import { SelectField } from "../ui/fields.tsx";

/** The maximum number of events listed. Moving the cursor back reveals older ones. */
const maxListedEvents = 200;

/** A collapsible list of all events up to the cursor, newest first. */
export function EventList({ player }: { player: Player }) {
  const [isOpen, setOpen] = useState(false);
  const [node, setNode] = useState("");
  const names = player.presentState.nodes.map(({ name }) => name);
  return (
    <details class="all-events" onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>All events</summary>
      {isOpen && (
        <SelectField
          label="Node"
          choices={[["", "all"], ...names]}
          value={node}
          onChange={setNode}
        />
      )}
      {isOpen && (
        <ol class="events" data-part="events">
          {listEvents(player, node).map((event) => (
            <EventRow key={event.seq} event={event} player={player} />
          ))}
        </ol>
      )}
    </details>
  );
}

function listEvents({ events, cursorMs }: Player, node: string): readonly TimelineEvent[] {
  const listed: TimelineEvent[] = [];
  for (let index = events.length - 1; index >= 0 && listed.length < maxListedEvents; index--) {
    const event = events[index] as TimelineEvent;
    const repeatsInvoice =
      event.kind.startsWith("invoice") && events[index - 1]?.kind === event.kind;
    if (repeatsInvoice || event.atMs > cursorMs + 0.5) continue;
    const nodes =
      event.kind === "failover" ? [event.from, event.to] : ["node" in event && event.node];
    if (node === "" || nodes.some((name) => name === node)) listed.push(event);
  }
  return listed;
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

function EventRow({ event, player }: { event: TimelineEvent; player: Player }) {
  const { words, tone } = eventWords(event, describeFault, formatDuration);
  return (
    <li data-kind={event.kind} class={tone}>
      <Button onClick={() => player.jump(event.atMs)}>
        <span class="moment">{formatTime(event.atMs, undefined)}</span>
        <span>
          {"node" in event ? `${event.node} ${words}` : (describeFailover(event, player) ?? words)}
        </span>
      </Button>
    </li>
  );
}
