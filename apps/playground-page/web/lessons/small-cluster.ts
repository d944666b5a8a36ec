import type { ClusterState } from "@leaderlab/cluster/state";
import { viewMembers } from "../../src/view/member-view.ts";
import { type NodeLook, type NodeView, viewNodes } from "../../src/view/node-view.ts";
import { make } from "../elements.ts";

const maxNodes = 3;
const key = "M10 8a4 4 0 1 0 0 .1M10 8h12v4M17 8v3";
const dots = "M7 8h.5M14 8h.5M21 8h.5";

const looks: Readonly<Record<NodeLook, { readonly words: string; readonly sign: string }>> = {
  leads: { words: "leads", sign: key },
  failing: { words: "invoices fail", sign: key },
  keyless: { words: "leads, no key", sign: `${key}M5 15L19 1` },
  starting: { words: "takes over", sign: "M8 3l6 5-6 5M16 3l6 5-6 5" },
  waits: { words: "waits", sign: dots },
  stranded: { words: "has no key", sign: dots },
  runs: { words: "starts", sign: dots },
  frozen: { words: "frozen", sign: "M14 2v12M21 2v12" },
  dead: { words: "down", sign: "M10 2l12 12M22 2L10 14" },
};

/** The cluster on a phone: a row of nodes, and a row of etcd's members if there are several. */
export function drawSmallCluster(state: ClusterState): Element {
  const nodes = viewNodes(state);
  const members = viewMembers(state).map(({ name, look, cutFrom }) => {
    const words = {
      leads: "leads",
      follows: "follows",
      votes: "votes",
      cut: cutFrom.length > 0 ? "cut off" : "minority",
      frozen: "frozen",
      dead: "down",
    };
    return make(
      "li",
      { "data-small": look },
      make("strong", {}, name),
      make("span", {}, words[look]),
    );
  });
  const more = nodes.length - maxNodes;
  return make(
    "div",
    { class: "small-cluster" },
    make("ul", { "aria-label": "Nodes" }, ...nodes.slice(0, maxNodes).map(drawNode)),
    members.length > 0 &&
      make("ul", { class: "of-etcd", "aria-label": "Members of etcd" }, ...members),
    more > 0 && make("p", { class: "quiet" }, `and ${more} more`),
    !state.isEtcdRunning && nodes.length > 0 && make("p", { class: "wrong" }, "etcd is down"),
  );
}

function drawNode({ name, look, place, isCut }: NodeView): Element {
  const { words, sign } = looks[look];
  return make(
    "li",
    { "data-small": look, "data-name": name },
    make("strong", {}, name),
    make("svg", { viewBox: "0 0 24 16", "aria-hidden": "true" }, make("path", { d: sign })),
    make(
      "span",
      {},
      look === "waits" && place <= 2 ? "is next" : words,
      isCut && look === "leads" && ", cut off",
    ),
  );
}
