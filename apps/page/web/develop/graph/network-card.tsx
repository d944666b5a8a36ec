import { pluralize } from "@leaderlab/text";
import {
  countRoom,
  frameGraph,
  maxNameLength,
  measureNode,
} from "../../../src/develop/graph/graph-frame.ts";
import { listNeighbours, viewNeighbourhood } from "../../../src/develop/network-selection.ts";
import { abbreviate, type NetworkView } from "../../../src/develop/network-view.ts";
import { Button } from "../../ui/button.tsx";
import { SelectField } from "../../ui/fields.tsx";
import { useElementSize, useWindowSize } from "../../ui/use-size.ts";
import { ActionResult, useLabAction } from "../lab-action.tsx";
import { mine } from "../lab-commands.ts";
import type { Panel } from "../panel/use-panel.ts";
import { type Lab, useLab } from "../use-lab.ts";
import { NetworkGraph } from "./network-graph.tsx";
import { useArrangement } from "./use-arrangement.ts";

/** More channels than this leave no room for their figures. */
const maxNeighbours = 10;

/** The network's graph with its tools. A network that does not fit is shown around the selection. */
export function NetworkCard({ panel }: { panel: Panel }) {
  const lab = useLab();
  const { view, isOffline } = lab;
  const { selection } = panel;
  const mining = useLabAction();
  const [canvas, size] = useElementSize<HTMLDivElement>();
  const windowHeight = useWindowSize().height;
  const frame = size && frameGraph(size.width, windowHeight, lab.appConnection?.kind === "proxy");
  const room = frame ? countRoom(frame, view.nodes.map(measureNode)) : view.nodes.length;
  const isWhole = view.nodes.length <= room;
  const shown = isWhole
    ? view
    : viewNeighbourhood(view, selection, Math.min(maxNeighbours, room >> 1));
  const { positions, rearrange } = useArrangement(shown, frame, isWhole);
  const hasPeers = view.nodes.length > 2;
  return (
    <section class="card network" aria-label="Network">
      <header>
        <h2>Network</h2>
        <p class="quiet">{describeGraph(lab, shown, selection.node)}</p>
        <fieldset class="row" disabled={isOffline}>
          {isWhole && hasPeers && (
            <Button class="text-button" onClick={rearrange}>
              Rearrange
            </Button>
          )}
          {lab.hasChain && <span class="quiet">Block {lab.connections.height}</span>}
          {lab.hasChain &&
            [1, 6].map((blocks) => (
              <Button
                key={blocks}
                aria-label={`Mine ${pluralize(blocks, "block")}`}
                onClick={() => mining.run(() => mine(blocks))}
              >
                Mine {blocks}
              </Button>
            ))}
          <Button onClick={() => panel.showForm({ form: "addNode" })}>Add a node</Button>
        </fieldset>
      </header>
      <div class={mining.error ? "notice" : "unseen"}>
        <ActionResult action={mining} />
      </div>
      <div ref={canvas} class="canvas">
        {frame && positions && (
          <NetworkGraph
            view={shown}
            frame={frame}
            positions={positions}
            panel={panel}
            isCropped={isWhole}
          />
        )}
      </div>
      {hasPeers && (
        <footer>
          <span class="legend">Channel, split by each side’s balance</span>
          <span class="legend held">Payment held</span>
          <span class="legend inactive">Inactive</span>
          {!isWhole && <NodePicker panel={panel} />}
        </footer>
      )}
    </section>
  );
}

/** Reaches the nodes that are not drawn. It keeps the focus, so that the arrow keys can browse. */
function NodePicker({ panel }: { panel: Panel }) {
  const names = useLab().view.nodes.map(({ name }) => name);
  const select = (node: string) =>
    panel.show({ selection: { node }, opener: document.activeElement as HTMLElement });
  return (
    <SelectField label="Show" choices={names} value={panel.selection.node} onChange={select} />
  );
}

function describeGraph({ view, isOffline, hasChain }: Lab, shown: NetworkView, selected: string) {
  if (isOffline) return "As it was when the lab last responded.";
  if (!hasChain)
    return "This lab has no chain, so it has no channels or funds. Start it without --lightning-network.";
  if (view.nodes.length <= 2) return "Balances in sat, each at its owner’s end.";
  const name = abbreviate(selected, maxNameLength);
  const size = `${pluralize(view.nodes.length, "node")}, ${pluralize(view.channels.length, "channel")}.`;
  if (shown === view) return `${size} Figures are for ${name}’s channels, in sat.`;
  const all = listNeighbours(view, selected);
  const drawn = shown.nodes.filter((node) => all.includes(node.name));
  const share = drawn.length < all.length ? `${drawn.length} of ` : "";
  return `${size} Showing ${name} and ${share}its ${pluralize(all.length, "neighbour")}.`;
}
