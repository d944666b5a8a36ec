import { placeOf } from "@leaderlab/cluster/state";
import {
  type AvailableAction,
  type FaultButton,
  listFaultButtons,
  listStartActions,
} from "../../src/available-actions.ts";
import type { Action } from "../../src/run-link.ts";
import { formatTime } from "../../src/view/format-time.ts";
import { viewMembers } from "../../src/view/member-view.ts";
import type { DisplayedState } from "../../src/view/node-view.ts";
import { storySince } from "../../src/view/story.ts";
import { copyButton } from "../dom/copy-link.ts";
import { keyCap, make, type PageChild, render } from "../dom/elements.ts";
import type { Player } from "../player/player.ts";
import { EventList } from "./event-list.ts";
import { drawFaults, FaultForm } from "./fault-form.ts";
import { drawMoneyPanel } from "./money-panel.ts";
import type { RunSource } from "./simulated-run.ts";
import { drawViewSwitch } from "./view-switch.ts";

/** The maximum number of story lines. The rest are on the timeline. */
const maxLines = 10;
/** The maximum number of Start buttons. Selecting a node that is down always shows its own. */
const maxStartButtons = 3;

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
      // Whatever grows comes after the buttons, so that they never move. Each part is one element, so
      // that its siblings keep their identity and focus.
      make("div", { class: "opening" }, isLive && drawViewSwitch("live"), ...introduction(player)),
      make(
        "div",
        { class: "offers" },
        ...this.drawAvailableActions(player, run, selected, callbacks),
        run.problem !== "" && drawProblem(run.problem),
      ),
      drawMoneyPanel(player, run.canAct ? callbacks.onAction : undefined, isLive),
      make("div", {}, ...drawStory(player, run, callbacks)),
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
    const buttons = [...listFaultButtons(state, selected), ...(state.isStandalone ? [] : [etcd])];
    return [
      title,
      ...buttons.map((button) => drawActionButton(button, onAction)),
      make(
        "details",
        { "data-key": "more faults" },
        make("summary", {}, "More faults"),
        this.#form.draw(state, selected, onAction, onChange),
      ),
      ...listStartActions(state)
        .toSorted((a, b) => Number(b.action.on === selected) - Number(a.action.on === selected))
        .slice(0, maxStartButtons)
        .map((start) =>
          drawActionButton(
            { ...start, key: start.action.on === selected ? start.key : "" },
            onAction,
          ),
        ),
      ...drawFaults(state, true, onAction),
      player.isPast &&
        make("p", { class: "quiet" }, "A change in the past starts a new run. This one is kept."),
    ];
  }
}

function drawActionButton(
  { action, caption, effect, key, isDisabled = false }: FaultButton,
  onAction: (action: Action) => void,
): PageChild {
  return make(
    "button",
    {
      type: "button",
      class: "offer",
      "data-key": action.verb === "start" ? `start ${action.on}` : `offer ${key}`,
      "data-deed": `${action.verb} ${action.on}`,
      // Unlike `disabled`, this keeps the keyboard's focus on the button that was just pressed.
      "aria-disabled": isDisabled && "true",
      onclick: () => isDisabled || onAction(action),
    },
    make("strong", {}, caption),
    make("span", { class: "quiet" }, effect),
    key !== "" && keyCap(key),
  );
}

/** Draws an error message, with whatever it has in backticks as code. */
function drawProblem(message: string): PageChild {
  const pieces = message.split(/`([^`]+)`/);
  return make(
    "p",
    { class: "problem", role: "alert" },
    ...pieces.map((piece, index) => (index % 2 === 0 ? piece : make("code", {}, piece))),
  );
}

function actionsTitle({ isPast, isOffline }: Player, { canAct, name }: RunSource): string {
  if (isOffline) return "Controls are disabled until the lab is back";
  if (canAct) return isPast ? "Branch from here" : "Break something";
  return name === "Live" ? "Go live to break things" : "Recording (read-only)";
}

function introduction({ presentState: state, isStandalone }: Player): readonly PageChild[] {
  if (state.nodes.length < 2 || isStandalone) return [];
  if (state.channels.length > 0)
    return [make("h2", {}, "The channels belong to the wallet, so any leader can use them.")];
  return [
    make("h2", {}, "Several lnd nodes share one wallet. Only one may be active."),
    make(
      "p",
      { class: "quiet" },
      "etcd decides which. Kill the leader, and watch a standby take over.",
    ),
  ];
}

function drawStory(
  { anchor, story, outages, cursorMs }: Player,
  run: RunSource,
  { onJump }: RunPanelCallbacks,
): readonly PageChild[] {
  const anchorMs = anchor?.event.atMs;
  const own = (anchorMs === undefined ? [] : storySince(story, outages, anchorMs)).map(
    ({ event: { atMs }, caption }) => ({ atMs, caption }),
  );
  // A lab's programs act on their own, so their latest lines matter, not those after an action.
  const others = run.story ?? [];
  const all = [...own, ...others].sort((a, b) => a.atMs - b.atMs);
  const lines = others.length > 0 ? all.slice(-maxLines) : all.slice(0, maxLines);
  if (lines.length === 0) return [];
  const current = lines.findLast(({ atMs }) => atMs <= cursorMs + 0.5);
  return [
    make("h3", {}, "What happened"),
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
              "aria-current": line === current && "step",
              class: line.atMs > cursorMs + 0.5 ? "later" : undefined,
              onclick: () => onJump(line.atMs),
            },
            make("span", { class: "moment" }, formatTime(line.atMs, anchorMs)),
            make("span", {}, line.caption),
          ),
        ),
      ),
    ),
    all.length > maxLines &&
      make("p", { class: "quiet" }, `… and ${all.length - maxLines} more on the timeline`),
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
