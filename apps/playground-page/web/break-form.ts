import type { ClusterState } from "@leaderlab/cluster/state";
import { breakable, type FaultWord, faultWords, nameOfSpec, placesOf } from "../src/faults.ts";
import type { Deed } from "../src/run-link.ts";
import { describeFault } from "../src/view/story.ts";
import { make, type PageChild } from "./elements.ts";

/** What is chosen in the form; it survives that the page is drawn again. */
export class BreakForm {
  #word: FaultWord = "slow";
  #place: string | undefined;
  #amount: string | undefined;

  /** The form with every fault that the page offers. `onChange` asks for the page to be drawn again. */
  draw(
    state: ClusterState,
    selected: string,
    onDeed: (deed: Deed) => void,
    onChange: () => void,
  ): PageChild {
    const places = placesOf(this.#word, state);
    const own = `${selected}:etcd`;
    const place = [this.#place, own].find((one) => one !== undefined && places.includes(one));
    const on = place ?? places[0] ?? own;
    const { amount } = breakable(this.#word);
    const chosen = this.#amount ?? String(amount?.usual ?? "");
    const isUsual = amount === undefined || chosen === String(amount.usual);
    const choose = (change: (value: string) => void) => (event: Event) => {
      change((event.target as HTMLSelectElement).value);
      onChange();
    };
    const submit = (event: Event) => {
      event.preventDefault();
      onDeed({ verb: this.#word, on: isUsual ? on : `${on}.${Number(chosen)}` });
    };
    return make(
      "form",
      { class: "break", "data-part": "break-form", onsubmit: submit },
      select(
        "What",
        faultWords.map((word) => [word, breakable(word).words]),
        this.#word,
        choose((value) => {
          this.#word = value as FaultWord;
          this.#amount = undefined;
        }),
      ),
      select(
        "Where",
        places.map((name) => [name, placeWords(name)]),
        on,
        choose((value) => {
          this.#place = value;
        }),
      ),
      amount !== undefined &&
        make(
          "label",
          { "data-key": "amount" },
          amount.unit,
          make("input", {
            type: "number",
            min: 1,
            max: 86_400_000,
            required: true,
            value: chosen,
            oninput: (event) => {
              this.#amount = (event.target as HTMLInputElement).value;
            },
          }),
        ),
      make("button", { type: "submit" }, "Break"),
    );
  }
}

/** The active faults, each with a way to undo it. */
export function drawFaults(
  { faults }: ClusterState,
  canAct: boolean,
  onDeed: (deed: Deed) => void,
): readonly PageChild[] {
  if (faults.length === 0) return [];
  return [
    make("h3", {}, "Broken now"),
    make(
      "ul",
      { class: "faults", "data-part": "faults" },
      ...faults.map(({ id, spec }) => {
        const deed: Deed = { verb: "heal", on: nameOfSpec(spec) ?? id };
        return make(
          "li",
          { "data-key": id, "data-kind": spec.kind },
          make("span", {}, describeFault(spec)),
          canAct &&
            make(
              "button",
              { type: "button", "data-undo": deed.on, onclick: () => onDeed(deed) },
              "Undo",
            ),
        );
      }),
    ),
  ];
}

function placeWords(place: string): string {
  if (place === "etcd") return "etcd itself";
  const [from = "", to = ""] = place.split(":");
  return from === "*" ? `every link to ${to}` : `${from} – ${to}`;
}

/** A field in which one of several things is chosen. */
export function select(
  label: string,
  choices: readonly (readonly [value: string, words: string])[],
  value: string,
  onchange: (event: Event) => void,
): HTMLElement {
  return make(
    "label",
    { "data-key": label },
    label,
    make(
      "select",
      { onchange },
      ...choices.map(([name, words]) =>
        make("option", { value: name, selected: name === value }, words),
      ),
    ),
  );
}
