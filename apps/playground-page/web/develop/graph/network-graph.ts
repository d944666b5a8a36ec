import type { Point } from "../../../src/develop/graph/geometry.ts";
import type {
  ChannelLayout,
  GraphLayout,
  layOutGraph,
} from "../../../src/develop/graph/graph-layout.ts";
import { describeChannel, type NetworkView } from "../../../src/develop/network-view.ts";
import { buttonAttributes } from "../../dom/button-attributes.ts";
import { make } from "../../dom/elements.ts";
import { type Selection, toKey } from "../selection.ts";
import { drawChannel } from "./draw-channel.ts";
import { drawApp, drawNode } from "./draw-node.ts";
import { loadPositions, savePositions } from "./stored-positions.ts";

const maxSparseChannels = 8;

interface GraphOptions {
  readonly selection: Selection | undefined;
  readonly onSelect: (selection: Selection) => void;
  /** How the app last called its node, or undefined if it has not. */
  readonly transport: string | undefined;
}

/** The graph of the lab's nodes and channels. It remembers its layout, so that nodes stay put. */
export class NetworkGraph {
  #layOut: typeof layOutGraph | undefined;
  #hasFailedToLoad = false;
  #layout: GraphLayout | undefined;
  /** The positions from before a reload, which the first layout takes over. */
  #stored = loadPositions();
  /** What `#layout` was computed from. */
  #layoutKey = "";
  #width = 0;

  /** Loads the layout engine, which the other screens and saved pages do not need. */
  async load(): Promise<void> {
    try {
      this.#layOut = (await import("../../../src/develop/graph/graph-layout.ts")).layOutGraph;
    } catch {
      this.#hasFailedToLoad = true;
    }
  }

  get canRearrange(): boolean {
    return this.#layout?.canRearrange === true;
  }

  /** Forgets the positions, so that the next drawing arranges the nodes anew. */
  rearrange(): void {
    this.#layout = undefined;
  }

  /** Measures the room for the graph. Returns true if it has changed since the last drawing. */
  measure(): boolean {
    const before = this.#width;
    this.#width = document.querySelector(".develop .canvas")?.clientWidth ?? before;
    return this.#width !== before;
  }

  draw(view: NetworkView, options: GraphOptions): Element {
    const layout = this.#updateLayout(view);
    return make(
      "div",
      { class: "canvas" },
      layout && drawGraph(view, layout, options),
      this.#hasFailedToLoad && make("p", {}, "The graph could not be loaded. Reload the page."),
    );
  }

  #updateLayout({ nodes, channels }: NetworkView): GraphLayout | undefined {
    if (this.#width === 0) return undefined;
    const topology = {
      nodes: nodes.map(({ name }) => name),
      channels: channels.map(({ channelPoint, from, to }) => ({ id: channelPoint, from, to })),
    };
    const key = JSON.stringify([topology, this.#width]);
    if (this.#layout === undefined || key !== this.#layoutKey) {
      this.#layout = this.#layOut?.(topology, this.#width, this.#layout ?? this.#stored);
      this.#layoutKey = key;
      if (this.#layout === undefined) return undefined;
      this.#stored = undefined;
      savePositions(this.#layout);
    }
    return this.#layout;
  }
}

function drawGraph(view: NetworkView, layout: GraphLayout, options: GraphOptions): Element {
  const { selection, onSelect, transport } = options;
  const isSelected = (kind: Selection["kind"], id: string) =>
    selection?.kind === kind && selection.id === id;
  const control = (kind: Selection["kind"], id: string, name: string) => ({
    ...buttonAttributes(() => onSelect({ kind, id })),
    "aria-label": name,
    "aria-pressed": String(isSelected(kind, id)),
    "data-key": toKey({ kind, id }),
  });
  const locate = (name: string) => layout.nodes.get(name) as Point;
  const ownName = view.nodes[0]?.name;
  const isDense = view.channels.length > maxSparseChannels;
  const nodes = view.nodes.map((node) => {
    const name = `Node ${node.name}: ${node.status}${node.isOwn ? ", used by your app" : ""}`;
    return drawNode(node, locate(node.name), control("node", node.name, name));
  });
  const channels = view.channels.map((channel) => {
    const { channelPoint, from, to } = channel;
    return drawChannel(channel, layout.channels.get(channelPoint) as ChannelLayout, {
      ownName,
      isDense,
      isHighlighted:
        isSelected("channel", channelPoint) || isSelected("node", from) || isSelected("node", to),
      control: control("channel", channelPoint, describeChannel(channel)),
    });
  });
  const size = { width: layout.grid.width, height: layout.height };
  return make(
    "svg",
    { class: "graph", ...size, role: "group", "aria-label": "Nodes and channels" },
    ownName !== undefined && drawApp(layout.app, locate(ownName), transport),
    make("g", {}, ...nodes),
    make("g", { "data-dense": isDense }, ...channels),
  );
}
