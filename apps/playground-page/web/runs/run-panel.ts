import { placeOf } from "@leaderlab/cluster/state";
import { type AvailableAction, listAvailableActions } from "../../src/available-actions.ts";
import type { Action } from "../../src/run-link.ts";
import { formatTime } from "../../src/view/format-time.ts";
import { viewMembers } from "../../src/view/member-view.ts";
import type { DisplayedState } from "../../src/view/node-view.ts";
import { copyButton } from "../dom/copy-link.ts";
import { keyCap, make, type PageChild, render } from "../dom/elements.ts";
import type { Player } from "../player/player.ts";
import { EventList } from "./event-list.ts";
import { drawFaults, FaultForm } from "./fault-form.ts";
import { drawMoneyPanel } from "./money-panel.ts";
import type { RunSource } from "./simulated-run.ts";
import { drawViewSwitch } from "./view-switch.ts";

/** The maximum number of story lines. The rest are on the timeline. */
const maxLines = 9;

/** Callbacks for the panel's controls. */
export interface RunPanelCallbacks {
  readonly onAction: (action: Action) => void;
  readonly onJump: (atMs: number) => void;
  readonly onLessons: () => void;
  readonly onEarlierRun: (index: number) => void;
  /** Requests a redraw after a selection in the panel has changed. */
  readonly onChange: () => void;
}

/**
 * The side panel of a run outside a lesson. It shows the available actions and the consequences of
 * the last action.
 */
export class RunPanel {
  readonly #form = new FaultForm();
  readonly #events = new EventList();

  draw(
    panel: HTMLElement,
    player: Player,
    run: RunSource,
    selected: string,
    callbacks: RunPanelCallbacks,
  ): void {
    const isLive = run.name === "Live";
    render(
      panel,
      // Wrap this in one element, so that later siblings keep their position and focus as the story
      // grows.
      make(
        "div",
        { class: "opening" },
        isLive && drawViewSwitch("live"),
        ...(player.anchor === undefined ? introduction(player) : drawStory(player, callbacks)),
        run.problem !== "" && make("p", { class: "problem", role: "alert" }, run.problem),
      ),
      drawMoneyPanel(player, run.canAct ? callbacks.onAction : undefined, isLive),
      ...this.drawAvailableActions(player, run, selected, callbacks),
      ...drawDetails(player, run, selected),
      ...run.drawControls(selected),
      ...drawEarlierRuns(run, callbacks),
      this.#events.draw(player, callbacks.onJump, callbacks.onChange),
      document.querySelector("[data-part=lessons]") !== null &&
        make(
          "button",
          { type: "button", class: "teaser", onclick: callbacks.onLessons, "data-key": "lessons" },
          make("strong", {}, "Take the ten-minute course"),
          make("span", { class: "quiet" }, "Guess, watch, then fix it"),
        ),
    );
  }

  /** Draws the actions that are available at the cursor. */
  drawAvailableActions(
    player: Player,
    run: RunSource,
    selected: string,
    { onAction, onChange }: RunPanelCallbacks,
  ): readonly PageChild[] {
    if (player.isPlaceholder) return [];
    const { state } = player;
    const title = make("h3", {}, actionsTitle(player, run));
    if (!run.canAct) return [title, ...drawFaults(state, false, onAction)];
    const etcd: AvailableAction = state.isEtcdRunning
      ? {
          action: { verb: "cut", on: "etcd" },
          caption: "Stop etcd",
          effect: "leases can't be renewed",
          key: "E",
        }
      : { action: { verb: "heal", on: "etcd" }, caption: "Start etcd", effect: "", key: "E" };
    return [
      title,
      player.isPast &&
        make("p", { class: "quiet" }, "A change in the past starts a new run. This one is kept."),
      ...[...listAvailableActions(state, selected), ...(state.isStandalone ? [] : [etcd])].map(
        (availableAction) => drawActionButton(availableAction, onAction),
      ),
      make(
        "details",
        { "data-key": "more faults" },
        make("summary", {}, "More faults"),
        this.#form.draw(state, selected, onAction, onChange),
      ),
      ...drawFaults(state, true, onAction),
    ];
  }
}

function drawActionButton(
  { action, caption, effect, key }: AvailableAction,
  onAction: (action: Action) => void,
): PageChild {
  return make(
    "button",
    {
      type: "button",
      class: "offer",
      "data-key": `offer ${key}`,
      "data-deed": `${action.verb} ${action.on}`,
      onclick: () => onAction(action),
    },
    make("strong", {}, caption),
    make("span", { class: "quiet" }, effect),
    keyCap(key),
  );
}

function actionsTitle({ isPast, isOffline }: Player, { canAct, name }: RunSource): string {
  if (isOffline) return "Controls are disabled until the lab is back";
  if (canAct) return isPast ? "Branch from here" : "Break something";
  return name === "Live" ? "Go live to break things" : "Recording (read-only)";
}

function introduction({ state }: Player): readonly PageChild[] {
  if (state.nodes.length === 0 || state.isStandalone) return [];
  if (state.channels.length > 0)
    return [
      make(
        "h2",
        {},
        "The channels belong to the wallet. Whichever node is the leader can use them.",
      ),
    ];
  return [
    make("h2", {}, "Several lnd nodes share one wallet. Only one may be active."),
    make(
      "p",
      { class: "quiet" },
      "etcd decides which. Break something, and watch who is taking over.",
    ),
  ];
}

function drawStory(player: Player, { onJump }: RunPanelCallbacks): readonly PageChild[] {
  const { anchor, story, cursorMs } = player;
  const anchorMs = anchor?.event.atMs ?? 0;
  const linesSinceAnchor = story.filter(({ event }) => event.atMs >= anchorMs);
  const lines = linesSinceAnchor.slice(0, maxLines);
  const current = lines.findLast(({ event }) => event.atMs <= cursorMs + 0.5);
  return [
    make("h2", {}, "What happened"),
    make(
      "ol",
      { class: "story" },
      ...lines.map((line) =>
        make(
          "li",
          {},
          make(
            "button",
            {
              type: "button",
              "data-key": `story ${line.event.seq}`,
              "aria-current": line === current && "step",
              class: line.event.atMs > cursorMs + 0.5 ? "later" : undefined,
              onclick: () => onJump(line.event.atMs),
            },
            make("span", { class: "moment" }, formatTime(line.event.atMs, anchorMs)),
            make("span", {}, line.caption),
          ),
        ),
      ),
    ),
    linesSinceAnchor.length > maxLines &&
      make(
        "p",
        { class: "quiet" },
        `… and ${linesSinceAnchor.length - maxLines} more on the timeline`,
      ),
  ];
}

function drawDetails(
  { state, isOffline, isPast }: Player,
  run: RunSource,
  selected: string,
): readonly PageChild[] {
  if (isOffline && !isPast) return [];
  const [first, last] = listDetails(state, selected);
  if (first.length === 0) return [];
  const drawDetail = ([name, value]: Detail) => [make("dt", {}, name), make("dd", {}, value)];
  return [
    make("h3", {}, selected, make("span", { class: "quiet" }, " selected")),
    make(
      "dl",
      { class: "facts" },
      ...first.flatMap(drawDetail),
      ...run
        .commandsFor(selected)
        .flatMap(([name, command]) => [make("dt", {}, name), make("dd", {}, copyButton(command))]),
      ...last.flatMap(drawDetail),
    ),
  ];
}

type Detail = readonly [name: string, value: string];

/**
 * Returns the details of a node or member, split into those shown before and after its commands.
 */
function listDetails(
  state: DisplayedState,
  selected: string,
): readonly [first: readonly Detail[], last: readonly Detail[]] {
  const node = state.nodes.find(({ name }) => name === selected);
  if (node !== undefined) {
    const queuePosition = placeOf(node, state);
    const { exit } = node;
    const key = queuePosition === 0 ? "none" : `${queuePosition} of ${state.queue.length}`;
    const answer = node.state === null ? "no response" : `{"state":"${node.state}"}`;
    return [
      [
        ["/v1/state", node.isPaused ? "no response (times out)" : answer],
        ...(state.isStandalone ? [] : [["its key", key] as const]),
      ],
      exit === null ? [] : [["last exit", `${exit.code} ${exit.message ?? ""}`]],
    ];
  }
  const member = state.members.find(({ name }) => name === selected);
  if (member === undefined) return [[], []];
  const { clientNodes = [] } = viewMembers(state).find(({ name }) => name === selected) ?? {};
  return [
    [
      ["its leader", member.leader ?? "none known"],
      ["term", `${member.term} (increases with each election)`],
      ["used by", clientNodes.join(", ") || "no node"],
    ],
    [],
  ];
}

function drawEarlierRuns(
  { earlier }: RunSource,
  { onEarlierRun }: RunPanelCallbacks,
): readonly PageChild[] {
  if (earlier.length === 0) return [];
  return [
    make("h3", {}, "Earlier runs"),
    ...earlier.map(({ spec }, index) =>
      make(
        "button",
        {
          type: "button",
          class: "offer",
          "data-key": `earlier ${index}`,
          onclick: () => onEarlierRun(index),
        },
        make("strong", {}, `Run ${index + 1}`),
        make(
          "span",
          { class: "quiet" },
          `${spec.steps.length} ${spec.steps.length === 1 ? "action" : "actions"}`,
        ),
      ),
    ),
  ];
}
