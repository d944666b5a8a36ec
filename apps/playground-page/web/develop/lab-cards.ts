import type { NodeConnection } from "../../src/develop/connection.ts";
import { make } from "../dom/elements.ts";
import { button, card, drawResult } from "./controls.ts";
import { CardAction, type LabModel, request } from "./lab-model.ts";

const satoshisPerBitcoin = 100_000_000;

/** The cards that mine and fund, and that make payments and peers fail. */
export class LabCards {
  readonly #model: LabModel;
  readonly #chainAction: CardAction;
  readonly #failureAction: CardAction;
  #isUnconfirmed = false;

  constructor(model: LabModel) {
    this.#model = model;
    this.#chainAction = new CardAction(model);
    this.#failureAction = new CardAction(model);
  }

  drawChain(node: NodeConnection, height: number | null): Element {
    const title = "Mine and fund";
    if (height === null) {
      return card("chain", title, "This lab has no chain. Start it with --dir or --peer.");
    }
    const action = this.#chainAction;
    const mine = (blocks: number) => () =>
      action.run(async () => {
        const tip = await request<{ readonly height: number }>("chain/mine", { blocks });
        return `Mined block ${tip.height}.`;
      });
    const to = node.kind === "proxy" ? "lnd" : node.name;
    const fund = () =>
      action.run(async () => {
        const confirmed = !this.#isUnconfirmed;
        await request("chain/fund", { to, satoshis: satoshisPerBitcoin, confirmed });
        return `Sent 1 BTC to ${to}${confirmed ? ", and mined a block" : ". Mine a block to confirm it"}.`;
      });
    const onchange = ({ target }: Event) => {
      this.#isUnconfirmed = (target as HTMLInputElement).checked;
    };
    return card(
      "chain",
      title,
      `Block ${height}`,
      make(
        "div",
        { class: "row" },
        button("Mine 1 block", mine(1)),
        button("Mine 6", mine(6), { "aria-label": "Mine 6 blocks" }),
        button(`Fund ${to} with 1 BTC`, fund),
        make(
          "label",
          { class: "check" },
          make("input", { type: "checkbox", onchange }),
          "Unconfirmed",
        ),
      ),
      drawResult(action),
    );
  }

  drawFailures(): Element {
    const send = (path: string, confirmation: string) => () =>
      this.#failureAction.run(() => request(path, {}).then(() => confirmation));
    return card(
      "failures",
      "Make it fail",
      "Test your app’s error handling.",
      make(
        "div",
        { class: "row" },
        button(
          "Fail the next payment",
          send("payments/fail-next", "The next payment will find no route."),
        ),
        ...this.#model.peers.map(({ name, state }) =>
          state === null
            ? button(`Start ${name}`, send(`peers/${name}/start`, `${name} is running.`))
            : button(`Stop ${name}`, send(`peers/${name}/stop`, `${name} is offline.`)),
        ),
      ),
      drawResult(this.#failureAction),
    );
  }
}
