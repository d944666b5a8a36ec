import { type Connections, describeRestart } from "../../src/develop/connection.ts";
import { type NetworkView, viewNetwork } from "../../src/develop/network-view.ts";
import { make, type PageChild, part, render } from "../dom/elements.ts";
import { apiAddress } from "../runs/live-lab.ts";
import { drawViewSwitch } from "../runs/view-switch.ts";
import type { Screen } from "../screens/screen.ts";
import { ActivityLists } from "./activity-lists.ts";
import { ConnectPanel } from "./connect-panel.ts";
import { button, drawResult } from "./controls.ts";
import { NetworkGraph } from "./graph/network-graph.ts";
import { mine } from "./lab-commands.ts";
import { CardAction, LabModel } from "./lab-model.ts";
import { SidePanel } from "./panel/side-panel.ts";

/** The live lab's Develop view: connect an app, change its network, and watch what it does. */
export class DevelopScreen implements Screen {
  readonly name = "Live";
  readonly layout = "develop";
  #isStale = false;
  readonly #model = new LabModel(() => {
    this.#isStale = true;
  });
  readonly #connect = new ConnectPanel(this.#model);
  readonly #panel = new SidePanel(this.#model, this.#connect);
  readonly #graph = new NetworkGraph();
  readonly #mining = new CardAction(this.#model);
  readonly #lists = new ActivityLists(this.#model, (to) =>
    this.#panel.showForm({ form: "openChannel", from: this.#model.appNode, to }),
  );

  async open(): Promise<void> {
    if (apiAddress === undefined) {
      throw new Error(
        "The Develop view needs a running lab. Start one with: leaderlab up --dir .lab",
      );
    }
    this.#model.getAppNode = () => this.#connect.node?.name;
    await Promise.all([this.#model.refresh(), this.#graph.load()]);
  }

  tick(): void {
    if (apiAddress !== undefined) this.#model.tick();
    if (this.#isStale) this.draw();
  }

  draw(): void {
    this.#isStale = false;
    const focused = document.activeElement;
    const wasInPanel = focused?.closest(".inspector") != null;
    const graphKey = focused?.closest(".graph [data-key]")?.getAttribute("data-key");
    this.#render();
    if (this.#graph.measure()) this.#render();
    // Redrawing replaces the focused element when a channel before it, or its own button, goes away.
    if (focused?.isConnected === false) {
      const successor = graphKey && `.graph [data-key="${CSS.escape(graphKey)}"]`;
      if (successor) document.querySelector<SVGElement>(successor)?.focus({ preventScroll: true });
      else if (wasInPanel) this.#panel.focus();
    }
    this.#panel.afterDraw();
  }

  #render(): void {
    const { connections, network, problem } = this.#model;
    const { node } = this.#connect;
    const copyStatus = document.querySelector("[data-part=copy-status]")?.textContent ?? "";
    const view = viewNetwork(network ?? { nodes: [], channels: [] }, {
      connections: connections?.nodes ?? [],
      appConnection: node,
      isOffline: problem !== "",
    });
    render(
      part("solo"),
      make(
        "div",
        { class: "develop" },
        make(
          "div",
          { class: "work" },
          this.#drawTitle(),
          connections && this.#drawNetwork(view, connections),
          connections && node && this.#lists.draw(),
        ),
        make("p", { class: "unseen", role: "status", "data-part": "copy-status" }, copyStatus),
        connections && node && this.#panel.draw(view, connections, node),
      ),
    );
  }

  #drawTitle(): Element {
    const { problem, calls, connections } = this.#model;
    const { advice, command } = describeRestart(connections?.dir);
    const [title, ...subtitle]: readonly [string, ...PageChild[]] =
      problem !== ""
        ? ["The lab is offline.", `${advice} `, make("code", {}, command)]
        : [
            calls.length > 0 ? "Your app is connected." : "Waiting for your app to connect.",
            `Simulated lnd on ${this.#connect.node?.network ?? "regtest"}. No real funds.`,
          ];
    return make(
      "div",
      { class: "title" },
      make("h1", {}, title),
      make("p", { class: "quiet", role: "status" }, ...subtitle),
      drawViewSwitch("develop"),
    );
  }

  #drawNetwork(view: NetworkView, { height }: Connections): Element {
    if (view.nodes.length === 0) {
      const advice = "This lab has no Lightning nodes. Start it with --nodes 1 or --peer.";
      return make("p", { class: "card" }, advice);
    }
    const isOffline = this.#model.problem !== "";
    const instances = view.nodes[0]?.instances.map(({ name }) => name);
    const call = this.#model.calls.findLast(({ node }) => instances?.includes(node));
    const graph = this.#graph.draw(view, {
      selection: this.#panel.getSelection(view),
      onSelect: (selection) => this.#panel.select(selection),
      transport: call && !isOffline ? (call.transport === "rest" ? "REST" : "gRPC") : undefined,
    });
    const hint = isOffline
      ? "As it was when the lab last responded."
      : height === null
        ? "This lab has no chain, so it has no channels or funds. Start it with --dir or --peer."
        : "Balances in sat, each at its owner’s end.";
    return make(
      "section",
      { class: "card network", "aria-label": "Network" },
      make(
        "header",
        {},
        make("h2", {}, "Network"),
        make("p", { class: "quiet" }, hint),
        make("fieldset", { class: "row", disabled: isOffline }, ...this.#drawTools(height)),
      ),
      make("div", { class: this.#mining.error ? "notice" : "unseen" }, drawResult(this.#mining)),
      graph,
    );
  }

  #drawTools(height: number | null): readonly PageChild[] {
    const mineButton = (blocks: number, name: string) =>
      button(`Mine ${blocks}`, () => this.#mining.run(() => mine(blocks)), { "aria-label": name });
    const rearrange = () => {
      this.#graph.rearrange();
      this.#model.invalidate();
    };
    return [
      button("Rearrange", rearrange, { class: "text-button", hidden: !this.#graph.canRearrange }),
      height !== null && make("span", { class: "quiet" }, `Block ${height}`),
      height !== null && mineButton(1, "Mine 1 block"),
      height !== null && mineButton(6, "Mine 6 blocks"),
      button("Add a node", () => this.#panel.showForm({ form: "addNode" })),
    ];
  }
}
