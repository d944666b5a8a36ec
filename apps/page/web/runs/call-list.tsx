import { listTraceRows, type TraceRow } from "@leaderlab/cluster-core/state";
import { pluralize } from "@leaderlab/text";
import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { describeFault } from "../../src/view/story.ts";
import type { Player } from "../player/player.ts";
import { Button } from "../ui/button.tsx";
import { classes } from "../ui/classes.ts";

/** How many more rows each click on "Show earlier" adds. */
const pageSize = 200;

/** The app's calls in a trace, among the faults and the payments. A row opens to show its messages. */
export function CallList({ player }: { player: Player }) {
  const { events, cursorMs } = player;
  const rows = useMemo(() => {
    // What comes before the first call is mostly the lab's own start.
    const first = events.findIndex(({ kind }) => kind === "callSent");
    return listTraceRows(events, Math.max(0, first), describeFault);
  }, [events, events.length]);
  const [count, setCount] = useState(pageSize);
  const list = useRef<HTMLDivElement>(null);
  // The failure is at the end.
  useLayoutEffect(() => void list.current?.scrollTo(0, list.current.scrollHeight), [rows]);
  const earlierCount = rows.length - count;
  return (
    <section aria-label="Your app's calls">
      <h3>What your app and lnd said</h3>
      <div class="call-list" data-part="calls" ref={list}>
        {earlierCount > 0 && (
          <Button onClick={() => setCount(count + pageSize)}>
            Show earlier ({pluralize(earlierCount, "line")})
          </Button>
        )}
        {rows.slice(-count).map((row) => (
          <CallRow
            key={row.event.seq}
            row={row}
            isLater={row.event.atMs > cursorMs}
            onOpen={() => player.jump(row.event.atMs)}
          />
        ))}
      </div>
    </section>
  );
}

function CallRow({ row, isLater, onOpen }: { row: TraceRow; isLater: boolean; onOpen(): void }) {
  const [isOpen, setOpen] = useState(false);
  const { event, label, text, count, isRoutine, messages } = row;
  const isProblem = !isRoutine && label !== "money" && label !== "lab";
  return (
    <details
      class={classes(isLater && "later", isProblem && "bad")}
      onToggle={({ currentTarget }) => {
        setOpen(currentTarget.open);
        if (currentTarget.open) onOpen();
      }}
    >
      <summary>
        <span class="quiet">
          {(event.atMs / 1000).toFixed(2)} s · {label}
          {count > 1 && ` · ${count} times`}
        </span>
        {text}
      </summary>
      {isOpen &&
        messages.map(({ direction, content, isTruncated }) => (
          <div key={direction}>
            <span class="quiet">
              {direction}
              {isTruncated && ", with long lists and values cut short"}
            </span>
            <pre>{JSON.stringify(content, null, 2)}</pre>
          </div>
        ))}
    </details>
  );
}
