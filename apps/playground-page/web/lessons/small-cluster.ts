import type { ClusterState } from "@leaderlab/cluster/state";
import { viewMembers } from "../../src/view/member-view.ts";
import { type NodeAppearance, type NodeView, viewNodes } from "../../src/view/node-view.ts";
import { make } from "../dom/elements.ts";

const maxNodes = 3;
const keyIcon = "M10 8a4 4 0 1 0 0 .1M10 8h12v4M17 8v3";
const dotsIcon = "M7 8h.5M14 8h.5M21 8h.5";

const nodeStyles: Readonly<
  Record<NodeAppearance, { readonly caption: string; readonly icon: string }>
> = {
  leads: { caption: "leads", icon: keyIcon },
  failing: { caption: "invoices fail", icon: keyIcon },
  keyless: { caption: "leads, no key", icon: `${keyIcon}M5 15L19 1` },
  starting: { caption: "takes over", icon: "M8 3l6 5-6 5M16 3l6 5-6 5" },
  waits: { caption: "waits", icon: dotsIcon },
  stranded: { caption: "has no key", icon: dotsIcon },
  runs: { caption: "starts", icon: dotsIcon },
  frozen: { caption: "frozen", icon: "M14 2v12M21 2v12" },
  dead: { caption: "down", icon: "M10 2l12 12M22 2L10 14" },
};

/** Draws the cluster for phones: a row of nodes, and a row of etcd members if there are several. */
export function drawSmallCluster(state: ClusterState): Element {
  const nodes = viewNodes(state);
  const members = viewMembers(state).map(({ name, appearance, partitionedFrom }) => {
    const caption = {
      leads: "leads",
      follows: "follows",
      votes: "votes",
      cut: partitionedFrom.length > 0 ? "cut off" : "minority",
      frozen: "frozen",
      dead: "down",
    };
    return make(
      "li",
      { "data-small": appearance },
      make("strong", {}, name),
      make("span", {}, caption[appearance]),
    );
  });
  const hiddenCount = nodes.length - maxNodes;
  return make(
    "div",
    { class: "small-cluster" },
    make("ul", { "aria-label": "Nodes" }, ...nodes.slice(0, maxNodes).map(drawNode)),
    members.length > 0 &&
      make("ul", { class: "of-etcd", "aria-label": "Members of etcd" }, ...members),
    hiddenCount > 0 && make("p", { class: "quiet" }, `and ${hiddenCount} more`),
    !state.isEtcdRunning && nodes.length > 0 && make("p", { class: "wrong" }, "etcd is down"),
  );
}

function drawNode({ name, appearance, queuePosition, isPartitioned }: NodeView): Element {
  const { caption, icon } = nodeStyles[appearance];
  return make(
    "li",
    { "data-small": appearance, "data-name": name },
    make("strong", {}, name),
    make("svg", { viewBox: "0 0 24 16", "aria-hidden": "true" }, make("path", { d: icon })),
    make(
      "span",
      {},
      appearance === "waits" && queuePosition <= 2 ? "is next" : caption,
      isPartitioned && appearance === "leads" && ", cut off",
    ),
  );
}
