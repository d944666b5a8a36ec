import { make, type PageChild, part, render } from "../dom/elements.ts";
import { apiAddress } from "../runs/live-lab.ts";
import { drawViewSwitch } from "../runs/view-switch.ts";
import type { Screen } from "../screens/screen.ts";
import { CallsTable } from "./calls-table.ts";
import { ConnectPanel } from "./connect-panel.ts";
import { segmented } from "./controls.ts";
import { InvoiceCard } from "./invoice-card.ts";
import { LabCards } from "./lab-cards.ts";
import { LabModel } from "./lab-model.ts";
import { drawNetworkStrip } from "./network-strip.ts";
import { PayCard } from "./pay-card.ts";

/** On a phone, the view shows one of these at a time. */
const tabs = [
  ["connect", "Connect"],
  ["pay", "Pay"],
  ["calls", "Calls"],
] as const;

/** The live lab's Develop view: connect an app, act as the other party, and watch the app's calls. */
export class DevelopScreen implements Screen {
  readonly name = "Live";
  readonly layout = "develop";
  #isStale = false;
  #tab: (typeof tabs)[number][0] = "connect";
  readonly #model = new LabModel(() => {
    this.#isStale = true;
  });
  readonly #connect = new ConnectPanel(this.#model);
  readonly #pay = new PayCard(this.#model);
  readonly #invoice = new InvoiceCard(this.#model);
  readonly #cards = new LabCards(this.#model);
  readonly #calls = new CallsTable(this.#model);

  async open(): Promise<void> {
    if (apiAddress === undefined) {
      throw new Error(
        "The Develop view needs a running lab. Start one with `leaderlab up --dir .lab`.",
      );
    }
    this.#model.onRefresh = () => void this.#invoice.refresh();
    await this.#model.refresh();
  }

  tick(): void {
    if (apiAddress !== undefined) this.#model.tick();
    if (this.#isStale) this.draw();
  }

  draw(): void {
    this.#isStale = false;
    const { problem, calls } = this.#model;
    const title =
      problem !== ""
        ? "The lab is offline."
        : calls.length > 0
          ? "Your app is connected."
          : "Waiting for your app to connect.";
    const copyStatus = document.querySelector("[data-part=copy-status]")?.textContent ?? "";
    const network = this.#connect.node?.network ?? "regtest";
    const tabBar = segmented("Section", tabs, this.#tab, (tab) => {
      this.#tab = tab;
      this.#model.invalidate();
    });
    render(
      part("solo"),
      make(
        "div",
        { class: "develop", "data-tab": this.#tab },
        make(
          "div",
          { class: "title" },
          make("h1", {}, title),
          make(
            "p",
            { class: "quiet", role: "status" },
            problem || `Simulated lnd on ${network}. No real funds.`,
          ),
          drawViewSwitch("develop"),
        ),
        make("div", { class: "tabs" }, tabBar),
        make("p", { class: "unseen", role: "status", "data-part": "copy-status" }, copyStatus),
        ...this.#drawSections(),
      ),
    );
  }

  #drawSections(): readonly PageChild[] {
    const { connections } = this.#model;
    const { node } = this.#connect;
    if (connections === undefined) return [];
    if (node === undefined) {
      return [
        make(
          "p",
          { class: "work" },
          "This lab has no Lightning nodes. Start it with --nodes 1 or --peer.",
        ),
      ];
    }
    return [
      this.#connect.draw(connections, node),
      make(
        "div",
        { class: "work" },
        drawNetworkStrip(this.#model, node),
        make(
          "div",
          { class: "cards" },
          this.#pay.draw(),
          this.#invoice.draw(),
          this.#cards.drawFailures(),
          this.#cards.drawChain(node, connections.height),
        ),
        this.#calls.draw(connections.unixMs),
      ),
    ];
  }
}
