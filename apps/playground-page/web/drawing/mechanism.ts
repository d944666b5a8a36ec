import type { DiagramLabels } from "../../src/lessons/lesson.ts";
import type { ShownParts } from "../../src/lessons/shown-parts.ts";
import { listStates } from "../../src/mechanism/drawing/drawing-input.ts";
import {
  describeDrawing,
  type LndDrawing,
  viewDrawing,
} from "../../src/mechanism/drawing/view-drawing.ts";
import { make } from "../dom/elements.ts";
import type { Player } from "../player/player.ts";
import { drawService } from "./mechanism/clients.ts";
import { markPart } from "./mechanism/gauges.ts";
import { drawMember, drawRow } from "./mechanism/row.ts";

/** Options for `drawMechanism`. */
export interface MechanismOptions {
  /** The parts that any moment of the lesson names. */
  readonly parts: readonly string[];
  /** The parts that the current moment names. A narrow drawing shows few others. */
  readonly shows: ShownParts | undefined;
  readonly isGuessing: boolean;
  readonly labels: DiagramLabels | undefined;
}

/**
 * Draws the lnd nodes at the player's cursor, one row each: the node, its link and its key in etcd.
 * The same elements serve every size, and mechanism.css arranges them.
 */
export function drawMechanism(player: Player, options: MechanismOptions): Element {
  const { state, cursorMs: atMs } = player;
  const drawing = viewDrawing({
    ...options,
    state,
    events: player.events.filter(({ seq }) => seq <= state.seq),
    mechanism: player.mechanism?.at(atMs),
    atMs,
    zeroMs: player.anchor?.event.atMs ?? 0,
  });
  const { clients, rows, etcd, database } = drawing;
  const features = listStates({
    "has-clients": clients !== undefined,
    "has-members": state.members.length > 0,
    "has-election": etcd !== undefined,
  });
  return make(
    "section",
    { class: "mechanism", "aria-label": "The cluster" },
    make(
      "ul",
      { class: "unseen" },
      ...describeDrawing(drawing).map((text) => make("li", {}, text)),
    ),
    make(
      "div",
      { class: ["mechanism-grid", ...features].join(" "), "aria-hidden": "true" },
      drawService(clients, "clients"),
      drawHeadings(drawing),
      make(
        "div",
        { class: "mechanism-rows" },
        ...rows.map((row) =>
          drawRow(row, {
            focus: options.shows ?? {},
            isMinor: isMinor(row.box.shows, options.parts),
            hasClients: clients !== undefined,
            isPlaying: player.isPlaying,
          }),
        ),
      ),
      drawFooter(drawing),
      drawService(database, "database"),
    ),
  );
}

/** Whether a lesson names parts, but none of this node. */
function isMinor(name: string, parts: readonly string[]): boolean {
  return parts.length > 0 && !parts.some((part) => part.split(".")[0] === name);
}

function drawHeadings({ nodesTitle, linksTitle, etcd }: LndDrawing): Element {
  return make(
    "div",
    { class: "mechanism-row headings" },
    make("span", { class: "nodes-title" }, nodesTitle),
    make("span", { class: "links-title" }, linksTitle),
    etcd && make("span", markPart(etcd, "etcd-title"), etcd.text),
  );
}

function drawFooter({ others, otherMembers }: LndDrawing): Element {
  return make(
    "div",
    { class: "mechanism-row footer" },
    others !== undefined && make("span", { class: "nodes-title" }, others),
    otherMembers.length > 0 &&
      make("div", { class: "other-members" }, ...otherMembers.map(drawMember)),
  );
}
