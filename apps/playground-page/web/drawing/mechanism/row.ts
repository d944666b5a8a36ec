import type { ShownParts } from "../../../src/lessons/shown-parts.ts";
import type { Part } from "../../../src/mechanism/drawing/drawing-input.ts";
import type { KeyPart } from "../../../src/mechanism/drawing/etcd-parts.ts";
import type { KeepAliveMark, LinkView } from "../../../src/mechanism/drawing/link-parts.ts";
import type { NodeRow } from "../../../src/mechanism/drawing/view-drawing.ts";
import { make, type PageChild } from "../../dom/elements.ts";
import { drawRoute } from "./clients.ts";
import { drawBar, drawRing, markPart } from "./gauges.ts";

/** Options for `drawRow`. */
export interface RowOptions {
  /** The parts that the current moment names. */
  readonly focus: ShownParts;
  /** Lets a short window reduce the row to one line. */
  readonly isMinor: boolean;
  readonly hasClients: boolean;
  readonly isPlaying: boolean;
}

/** Draws a node, its link to etcd and its keys. */
export function drawRow(row: NodeRow, options: RowOptions): Element {
  const { box, link, member, keys } = row;
  return make(
    "div",
    {
      class: `mechanism-row${options.isMinor ? " minor" : ""}`,
      "data-key": box.shows,
      "data-link": link.states[0],
    },
    options.hasClients && drawRoute(row),
    drawNode(row, options),
    drawLink(link, options),
    member && drawMember(member),
    drawKeys(keys),
  );
}

function drawNode({ box, wallet, session, leaderCheck }: NodeRow, { focus }: RowOptions): Element {
  return make(
    "div",
    { ...markPart(box, "node-box"), "data-node": box.shows, "data-look": box.look },
    make(
      "div",
      { class: "role" },
      make("strong", {}, box.shows),
      make("span", { class: "role-name" }, box.text),
      box.note !== undefined && make("code", {}, box.note),
      wallet && make("code", markPart(wallet, "wallet-state"), wallet.text),
    ),
    session && drawBar("Session", session, focus),
    drawRing(leaderCheck, focus),
  );
}

function drawLink(link: LinkView, { focus, isPlaying }: RowOptions): Element {
  const { keepAlives, backoff, watch } = link;
  const isNamed = [link, keepAlives, backoff, watch].some((part) => part && part.shows in focus);
  // A working link needs a caption only while a sentence is about it.
  const isCaptioned = link.shows in focus && link.states.includes("connected");
  const caption = isCaptioned ? "connected" : link.text;
  const latest = keepAlives?.marks.at(-1);
  return make(
    "div",
    markPart(link, isNamed ? "etcd-link" : "etcd-link optional"),
    make(
      "div",
      { class: "line" },
      // A new key replaces the element, which starts its animation.
      latest &&
        make("i", {
          class: `packet${isPlaying ? "" : " is-still"}`,
          "data-key": latest.sentMs,
          "data-result": latest.state,
        }),
    ),
    keepAlives &&
      make("div", markPart(keepAlives, "keep-alives"), ...keepAlives.marks.map(drawMark)),
    make(
      "div",
      { class: "link-status" },
      drawRing(backoff) ?? (caption !== "" && make("span", {}, caption)),
      watch && make("span", markPart(watch, "watch"), watch.text),
    ),
  );
}

function drawMark({ time, state }: KeepAliveMark): Element {
  const hasFailed = state === "lost" || state === "refused";
  return make(
    "div",
    { "data-result": state },
    make("span", {}, time),
    make("span", {}, state),
    make(
      "svg",
      { viewBox: "0 0 14 14" },
      make("path", { d: hasFailed ? "M2 2l10 10M12 2L2 12" : "M2 2l10 5-10 5z" }),
    ),
  );
}

/** Draws a member of etcd. */
export function drawMember(member: Part): Element {
  return make(
    "div",
    markPart(member, "member-box"),
    make("strong", {}, member.shows),
    make("span", {}, member.text),
  );
}

function drawKeys(keys: readonly KeyPart[]): PageChild {
  return keys.length > 0 && make("div", { class: "key-boxes" }, ...keys.map(drawKey));
}

/** Draws a key with its lease and its place in line. Only `index` 0 is the owner's current key. */
export function drawKey(key: KeyPart): Element {
  const { place, text, lease } = key;
  if (place === undefined) {
    return make(
      "div",
      markPart(key, "key-box is-gone"),
      make("strong", {}, text),
      lease.text !== "" && make("span", markPart(lease, "cause-of-loss"), lease.text),
    );
  }
  return make(
    "div",
    markPart(key, "key-box"),
    drawBar(text, lease),
    make(
      "div",
      { class: "queue-place" },
      make("b", {}, String(place)),
      make("span", {}, "in line"),
    ),
  );
}
