import type { DiagramLabels } from "../../src/lessons/lesson.ts";
import type { ShownParts } from "../../src/lessons/shown-parts.ts";
import { listStates } from "../../src/mechanism/drawing/drawing-input.ts";
import {
  describeDrawing,
  type LndDrawing,
  viewDrawing,
} from "../../src/mechanism/drawing/view-drawing.ts";
import { ClientCast } from "../../src/scene/client-cast.ts";
import { describeClientsDrawing } from "../../src/scene/clients/view-clients-drawing.ts";
import { make } from "../dom/elements.ts";
import type { Player } from "../player/player.ts";
import { drawService } from "./mechanism/clients.ts";
import { markPart } from "./mechanism/gauges.ts";
import { drawMemberRows } from "./mechanism/member-rows.ts";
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
 * Draws a lesson at the player's cursor, with a row for each lnd node or else each member of etcd.
 * The same elements serve every size, and mechanism.css arranges them.
 */
export function drawMechanism(player: Player, options: MechanismOptions): Element {
  const { state, cast, cursorMs: atMs } = player;
  const input = {
    ...options,
    state,
    events: player.events.filter(({ seq }) => seq <= state.seq),
    mechanism: player.mechanism?.at(atMs),
    atMs,
    zeroMs: player.anchor?.event.atMs ?? 0,
  };
  if (cast instanceof ClientCast) {
    const members = cast.view(input);
    return drawSection(describeClientsDrawing(members), drawMemberRows(members));
  }
  const drawing = viewDrawing(input);
  const { clients, rows, etcd, database } = drawing;
  const features = listStates({
    "has-clients": clients !== undefined,
    "has-members": state.members.length > 0,
    "has-election": etcd !== undefined,
  });
  return drawSection(
    describeDrawing(drawing),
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

/** Puts a drawing beside the sentences that stand in for it in a screen reader. */
function drawSection(sentences: readonly string[], drawing: Element): Element {
  return make(
    "section",
    { class: "mechanism", "aria-label": "The cluster" },
    make("ul", { class: "unseen" }, ...sentences.map((text) => make("li", {}, text))),
    drawing,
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
