import { listStates } from "../../../src/mechanism/drawing/drawing-input.ts";
import type { ClientView, RequestPart } from "../../../src/scene/clients/client-parts.ts";
import type { LogPart, ValuePart } from "../../../src/scene/clients/member-parts.ts";
import type { PeerLink } from "../../../src/scene/clients/peer-links.ts";
import type { ClientsDrawing, MemberRow } from "../../../src/scene/clients/view-clients-drawing.ts";
import { make } from "../../dom/elements.ts";
import { markPart } from "./gauges.ts";
import { drawKey } from "./row.ts";

const entryStates = {
  uncommitted: "not committed",
  committed: "committed",
  discarded: "discarded",
  missing: "no entry",
};

/** Draws etcd's members, one row each: its clients, their requests, the member, and links or keys. */
export function drawMemberRows({ etcd, keysTitle, rows, namesRequests }: ClientsDrawing): Element {
  const features = listStates({
    "has-keys": keysTitle !== undefined,
    "has-requests": namesRequests,
  });
  return make(
    "div",
    { class: ["mechanism-grid of-clients", ...features].join(" "), "aria-hidden": "true" },
    make(
      "div",
      { class: "member-row headings" },
      make("span", {}, "clients"),
      make("span", markPart(etcd, "etcd-title"), etcd.text),
      keysTitle !== undefined && make("span", { class: "keys-title" }, keysTitle),
    ),
    make("div", { class: "member-rows" }, ...rows.map(drawMemberRow)),
  );
}

function drawMemberRow({ box, log, values, clients, links }: MemberRow): Element {
  return make(
    "div",
    { class: "member-row", "data-key": box.shows },
    make("div", { class: "callers" }, ...clients.map(drawClient)),
    make(
      "div",
      { ...markPart(box, "member-box replica"), "data-member": box.shows },
      make(
        "div",
        { class: "role" },
        make("strong", {}, box.shows),
        box.text !== "" && make("span", { class: "role-name" }, box.text),
      ),
      log && drawLog(log),
      ...values.map(drawValue),
    ),
    make("div", { class: "peer-links" }, ...links.map(drawPeerLink)),
  );
}

function drawClient({ box, token, request, key }: ClientView): Element {
  return make(
    "div",
    { class: "caller", "data-key": box.shows },
    make(
      "div",
      { ...markPart(box, "node-box"), "data-node": box.shows, "data-look": box.look },
      make(
        "div",
        { class: "role" },
        make("strong", {}, box.shows),
        make("span", { class: "role-name" }, box.text),
      ),
      token && make("span", markPart(token, "token"), token.text),
    ),
    request ? drawRequest(request) : make("div", { class: "exchange is-unused" }, make("i")),
    key && make("div", { class: "key-boxes" }, drawKey(key)),
  );
}

function drawRequest(request: RequestPart): Element {
  return make(
    "div",
    // A new key replaces the element, which starts its animation.
    { ...markPart(request, "exchange"), "data-key": request.call },
    make("span", { class: "sent" }, request.text),
    make("i"),
    request.hasReply && make("i", { class: "reply" }),
    make(
      "span",
      { class: "outcome" },
      request.outcome,
      request.delay && make("span", {}, ` ${request.delay}`),
    ),
  );
}

function drawLog(log: LogPart): Element {
  return make(
    "div",
    markPart(log, "raft-log"),
    make("span", {}, "log"),
    ...log.slots.map(({ label, state }) =>
      make(
        "div",
        { "data-entry": state },
        label !== "" && make("code", {}, label),
        make("span", {}, entryStates[state]),
      ),
    ),
  );
}

function drawValue(value: ValuePart): Element {
  return make(
    "div",
    markPart(value, "stored-value"),
    make("span", {}, value.label),
    make("b", {}, value.text),
    value.note !== undefined && make("span", {}, value.note),
  );
}

function drawPeerLink(link: PeerLink): Element {
  const { span, text, vote } = link;
  return make(
    "div",
    { ...markPart(link, "peer-link"), "data-span": span },
    make(
      "div",
      {},
      text !== "" && make("span", { class: "link-name" }, text),
      vote && make("span", markPart(vote, "vote"), vote.text),
    ),
  );
}
