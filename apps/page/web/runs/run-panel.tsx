import { placeOf, viewMembers } from "@leaderlab/cluster-core/state";
import type { ComponentChildren } from "preact";
import { useRef } from "preact/hooks";
import { formatTime } from "../../src/view/format-time.ts";
import { apiAddress } from "../screens/host.ts";
import { isSavedPage } from "../screens/save.ts";
import { Button } from "../ui/button.tsx";
import { classes } from "../ui/classes.ts";
import { Command } from "../ui/copy-button.tsx";
import { Fact } from "../ui/fact.tsx";
import { WithCode } from "../ui/with-code.tsx";
import { CallList } from "./call-list.tsx";
import { EventList } from "./event-list.tsx";
import { FaultButtons } from "./fault-buttons.tsx";
import { MoneyPanel } from "./money-panel.tsx";
import { NodeLog } from "./node-log.tsx";
import type { RunSource } from "./run-source.ts";
import { StateReply } from "./state-reply.tsx";
import type { RunView } from "./use-run.ts";

/** How many story lines are shown at once. */
const maxLines = 10;

interface RunPanelProps {
  readonly view: RunView;
  readonly opening: ComponentChildren;
  /** The controls that are specific to the run's source. */
  readonly children: ComponentChildren;
}

/** A run's side panel. Whatever grows comes after the buttons, so that they never move. */
export function RunPanel({ view, opening, children }: RunPanelProps) {
  const { hasCalls } = view.player.lanes;
  return (
    <aside class="panel" aria-label="Explanation">
      <div class="opening">{opening}</div>
      <FaultButtons view={view} />
      <RunProblem message={view.run.problem} />
      {hasCalls && <CallList player={view.player} />}
      <NodeLog view={view} />
      <MoneyPanel view={view} />
      {!hasCalls && <WhatHappened run={view.run} />}
      {!view.isOffline && <SelectedDetails view={view} />}
      {children}
      <EventList player={view.player} />
      {!isSavedPage && !hasCalls && (
        <Button class="teaser" onClick={() => location.assign("#lessons")}>
          <strong>Take the 15-minute course</strong>
          <span class="quiet">Guess, watch, then fix it</span>
        </Button>
      )}
    </aside>
  );
}

/** Says how Live and Simulation differ, on a page that has both. */
export function ViewsNote() {
  if (apiAddress === undefined) return null;
  return (
    <p class="quiet">
      Live is the lab on your machine, which apps connect to; Simulation runs in this page, and can
      replay faults with other settings.
    </p>
  );
}

/** An error message, if there is one. */
export function RunProblem({ message }: { message: string }) {
  if (message === "") return null;
  return (
    <p class="problem" role="alert">
      <WithCode text={message} />
    </p>
  );
}

/** Returns the lines from the last action on. Before the first action, it returns every line. */
function listLines(run: RunSource): readonly { atMs: number; caption: string }[] {
  const { anchor, story, outages, cursorMs, recordedMs } = run.player;
  const anchorMs = anchor?.event.atMs ?? Number.POSITIVE_INFINITY;
  // Downtime counts from the last success, which usually precedes the action.
  const starts = outages
    .filter(({ fromMs, failedMs, toMs = Infinity }) => fromMs < failedMs && toMs > anchorMs)
    .map(({ fromMs }) => ({ atMs: fromMs, caption: "Last success before the downtime" }));
  const isEarly = cursorMs < Math.min(anchorMs, starts[0]?.atMs ?? anchorMs);
  const listsAll = isEarly && (anchor !== undefined || recordedMs !== undefined);
  const own = story
    .filter(({ event }) => listsAll || event.atMs >= anchorMs)
    .map(({ event: { atMs }, caption }) => ({ atMs, caption }));
  return [...own, ...starts, ...(run.story ?? [])].sort((a, b) => a.atMs - b.atMs);
}

/** The last action, followed by its consequences. */
function WhatHappened({ run }: { run: RunSource }) {
  const { anchor, cursorMs, jump } = run.player;
  const anchorMs = anchor?.event.atMs;
  const scrolled = useRef({ anchorMs, from: 0 });
  const all = listLines(run);
  if (all.length === 0) return null;
  const reached = all.findLastIndex(({ atMs }) => atMs <= cursorMs);
  // The list scrolls only to keep the current line in view, so a click on a line does not move it.
  const lastFrom = scrolled.current.anchorMs === anchorMs ? scrolled.current.from : 0;
  const from = Math.max(0, reached + 1 - maxLines, Math.min(lastFrom, reached));
  scrolled.current = { anchorMs, from };
  const lines = all.slice(from, from + maxLines);
  const current = reached - from;
  return (
    <div>
      <h3>What happened</h3>
      <ol class="story">
        {lines.map(({ atMs, caption }, index) => (
          <li key={`${atMs} ${caption}`}>
            <Button
              aria-current={index === current ? "step" : undefined}
              class={classes(index > current && "later")}
              onClick={() => jump(atMs)}
            >
              <span class="moment">{formatTime(atMs, anchorMs)}</span>
              <span>{caption}</span>
            </Button>
          </li>
        ))}
      </ol>
      {all.length > lines.length && (
        <p class="quiet">… and {all.length - lines.length} more on the timeline</p>
      )}
    </div>
  );
}

/** What the selected node or member reports, and the commands that query it. */
function SelectedDetails({ view }: { view: RunView }) {
  const { run, state, selected } = view;
  const node = state.nodes.find(({ name }) => name === selected);
  const member = state.members.find(({ name }) => name === selected);
  if (!node && !member) return null;
  const place = node && placeOf(node, state);
  const clients = viewMembers(state).find(({ name }) => name === selected)?.clientNodes;
  return (
    <>
      <h3>
        {selected} <span class="quiet">selected</span>
      </h3>
      <dl class="facts">
        {node && (
          <Fact name="/v1/state">
            <StateReply key={selected} view={view} node={node} />
          </Fact>
        )}
        {node && !state.isStandalone && (
          <Fact name="its key">{place ? `${place} of ${state.queue.length}` : "none"}</Fact>
        )}
        {member && <Fact name="its leader">{member.leader ?? "none known"}</Fact>}
        {member && <Fact name="term">{member.term} (increases with each election)</Fact>}
        {member && <Fact name="used by">{clients?.join(", ") || "no node"}</Fact>}
        {run.commandsFor?.(selected).map(([name, command]) => (
          <Fact key={command} name={name}>
            <Command text={command} />
          </Fact>
        ))}
        {node?.exit && (
          <Fact name="last exit">
            {node.exit.code} {node.exit.message}
          </Fact>
        )}
      </dl>
    </>
  );
}
