import { type ClusterState, placeOf } from "@leaderlab/cluster/state";
import { type Offer, offersFor } from "../src/offers.ts";
import type { Deed } from "../src/run-link.ts";
import { formatMoment } from "../src/view/format-time.ts";
import { viewMembers } from "../src/view/member-view.ts";
import { BreakForm, drawFaults } from "./break-form.ts";
import { copyButton } from "./copy-link.ts";
import { fill, keyCap, make, type PageChild } from "./elements.ts";
import { EventList } from "./event-list.ts";
import type { RunSource } from "./free-run.ts";
import { drawMoneyPanel } from "./money-panel.ts";
import type { Player } from "./player.ts";

/** The most lines of a story; older ones can be found on the timeline. */
const maxLines = 9;

/** What the panel reports. */
export interface FreePanelActions {
  readonly onDeed: (deed: Deed) => void;
  readonly onJump: (atMs: number) => void;
  readonly onLessons: () => void;
  readonly onEarlier: (index: number) => void;
  /** Something in the panel was chosen: it is to be drawn again. */
  readonly onChange: () => void;
}

/** The text beside a free run: at rest what can be done, after an action what it led to. */
export class FreePanel {
  readonly #form = new BreakForm();
  readonly #events = new EventList();

  draw(
    panel: HTMLElement,
    player: Player,
    run: RunSource,
    selected: string,
    actions: FreePanelActions,
  ): void {
    fill(
      panel,
      // One element, so that what follows keeps its place, and the focus, when the story grows.
      make(
        "div",
        { class: "opening" },
        ...(player.anchor === undefined ? introduction(player) : drawStory(player, actions)),
        run.problem !== "" && make("p", { class: "problem", role: "alert" }, run.problem),
      ),
      drawMoneyPanel(player, run.canAct ? actions.onDeed : undefined),
      ...this.drawOffers(player, run, selected, actions),
      ...drawFacts(player, run, selected),
      ...run.drawControls(selected),
      ...drawEarlier(run, actions),
      this.#events.draw(player, actions.onJump, actions.onChange),
      document.querySelector("[data-part=lessons]") !== null &&
        make(
          "button",
          { type: "button", class: "teaser", onclick: actions.onLessons, "data-key": "lessons" },
          make("strong", {}, "Lessons, three minutes each"),
          make("span", { class: "quiet" }, "Guess, watch, repair"),
        ),
    );
  }

  /** What can be broken and repaired at the cursor. */
  drawOffers(
    player: Player,
    run: RunSource,
    selected: string,
    { onDeed, onChange }: FreePanelActions,
  ): readonly PageChild[] {
    if (player.isAwaited) return [];
    const { state } = player;
    const title = make("h3", {}, titleOf(player, run));
    if (!run.canAct) return [title, ...drawFaults(state, false, onDeed)];
    const etcd: Offer = state.isEtcdRunning
      ? {
          deed: { verb: "cut", on: "etcd" },
          words: "Stop etcd",
          effect: "nobody can renew",
          key: "E",
        }
      : { deed: { verb: "heal", on: "etcd" }, words: "Start etcd again", effect: "", key: "E" };
    return [
      title,
      player.isPast &&
        make("p", { class: "quiet" }, "A change in the past starts a new run. This one is kept."),
      ...[...offersFor(state, selected), etcd].map((offer) => drawOffer(offer, onDeed)),
      make(
        "details",
        { "data-key": "more faults" },
        make("summary", {}, "Break something else"),
        this.#form.draw(state, selected, onDeed, onChange),
      ),
      ...drawFaults(state, true, onDeed),
    ];
  }
}

function drawOffer({ deed, words, effect, key }: Offer, onDeed: (deed: Deed) => void): PageChild {
  return make(
    "button",
    {
      type: "button",
      class: "offer",
      "data-key": `offer ${key}`,
      "data-deed": `${deed.verb} ${deed.on}`,
      onclick: () => onDeed(deed),
    },
    make("strong", {}, words),
    make("span", { class: "quiet" }, effect),
    keyCap(key),
  );
}

function titleOf({ isPast, isOffline }: Player, { canAct, name }: RunSource): string {
  if (isOffline) return "Nothing can be changed until the lab is back";
  if (canAct) return isPast ? "Try it differently from here" : "Break something";
  return name === "Live" ? "Back to now to break things" : "A recording: nothing can be changed";
}

function introduction({ state }: Player): readonly PageChild[] {
  if (state.nodes.length === 0) return [];
  if (state.channels.length > 0)
    return [
      make("h2", {}, "The channels belong to the wallet. Whichever node leads can use them."),
    ];
  return [
    make("h2", {}, "Several Lightning nodes share one wallet. Only one may serve."),
    make("p", { class: "quiet" }, "etcd decides which. Break something, and watch who takes over."),
  ];
}

function drawStory(player: Player, { onJump }: FreePanelActions): readonly PageChild[] {
  const { anchor, story, cursorMs } = player;
  const anchorMs = anchor?.event.atMs ?? 0;
  const since = story.filter(({ event }) => event.atMs >= anchorMs);
  const lines = since.slice(0, maxLines);
  const here = lines.findLast(({ event }) => event.atMs <= cursorMs + 0.5);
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
              "aria-current": line === here && "step",
              class: line.event.atMs > cursorMs + 0.5 ? "later" : undefined,
              onclick: () => onJump(line.event.atMs),
            },
            make("span", { class: "moment" }, formatMoment(line.event.atMs, anchorMs)),
            make("span", {}, line.words),
          ),
        ),
      ),
    ),
    since.length > maxLines &&
      make("p", { class: "quiet" }, `… and ${since.length - maxLines} more on the timeline`),
  ];
}

function drawFacts(
  { state, isOffline, isPast }: Player,
  run: RunSource,
  selected: string,
): readonly PageChild[] {
  if (isOffline && !isPast) return [];
  const [first, last] = factsOf(state, selected);
  if (first.length === 0) return [];
  const drawFact = ([name, value]: Fact) => [make("dt", {}, name), make("dd", {}, value)];
  return [
    make("h3", {}, selected, make("span", { class: "quiet" }, " selected")),
    make(
      "dl",
      { class: "facts" },
      ...first.flatMap(drawFact),
      ...run
        .commandsFor(selected)
        .flatMap(([name, command]) => [make("dt", {}, name), make("dd", {}, copyButton(command))]),
      ...last.flatMap(drawFact),
    ),
  ];
}

type Fact = readonly [name: string, value: string];

/** What is known about a node or a member of etcd: before its commands, and after them. */
function factsOf(
  state: ClusterState,
  selected: string,
): readonly [first: readonly Fact[], last: readonly Fact[]] {
  const node = state.nodes.find(({ name }) => name === selected);
  if (node !== undefined) {
    const place = placeOf(node, state);
    const { exit } = node;
    const answer = node.state === null ? "no answer" : `{"state":"${node.state}"}`;
    return [
      [
        ["/v1/state", node.isPaused ? "no answer: it times out" : answer],
        ["its key", place === 0 ? "none" : `${place} of ${state.queue.length}`],
      ],
      exit === null ? [] : [["last exit", `${exit.code} ${exit.message ?? ""}`]],
    ];
  }
  const member = state.members.find(({ name }) => name === selected);
  if (member === undefined) return [[], []];
  const { users = [] } = viewMembers(state).find(({ name }) => name === selected) ?? {};
  return [
    [
      ["its leader", member.leader ?? "none known"],
      ["term", `${member.term} (one more with each vote)`],
      ["used by", users.join(", ") || "no node"],
    ],
    [],
  ];
}

function drawEarlier(
  { earlier }: RunSource,
  { onEarlier }: FreePanelActions,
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
          onclick: () => onEarlier(index),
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
