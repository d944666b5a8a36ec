import type { ClusterState } from "@leaderlab/cluster/state";
import {
  type FaultType,
  faultTypes,
  getFaultDefinition,
  getFaultId,
  listFaultTargets,
} from "../../src/faults.ts";
import type { Action } from "../../src/run-link.ts";
import { describeFault } from "../../src/view/story.ts";
import { make, type PageChild } from "../dom/elements.ts";

/** The form for injecting faults. It keeps the user's selection across redraws. */
export class FaultForm {
  #type: FaultType = "slow";
  #target: string | undefined;
  #amount: string | undefined;

  /** Draws the form. `onChange` requests a redraw. */
  draw(
    state: ClusterState,
    selected: string,
    onAction: (action: Action) => void,
    onChange: () => void,
  ): PageChild {
    const types = faultTypes.filter((type) => listFaultTargets(type, state).length > 0);
    const targets = listFaultTargets(this.#type, state);
    const selectedLink = `${selected}:etcd`;
    const preferredTarget = [this.#target, selectedLink].find(
      (candidate) => candidate !== undefined && targets.includes(candidate),
    );
    const on = preferredTarget ?? targets[0] ?? selectedLink;
    const { amount } = getFaultDefinition(this.#type);
    const amountText = this.#amount ?? String(amount?.defaultValue ?? "");
    const isDefault = amount === undefined || amountText === String(amount.defaultValue);
    const choose = (change: (value: string) => void) => (event: Event) => {
      change((event.target as HTMLSelectElement).value);
      onChange();
    };
    const submit = (event: Event) => {
      event.preventDefault();
      onAction({ verb: this.#type, on: isDefault ? on : `${on}.${Number(amountText)}` });
    };
    return make(
      "form",
      { class: "break", "data-part": "break-form", onsubmit: submit },
      select(
        "What",
        types.map((type) => [type, getFaultDefinition(type).caption]),
        this.#type,
        choose((value) => {
          this.#type = value as FaultType;
          this.#amount = undefined;
        }),
      ),
      select(
        "Where",
        targets.map((name) => [name, describeTarget(name)]),
        on,
        choose((value) => {
          this.#target = value;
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
            value: amountText,
            oninput: (event) => {
              this.#amount = (event.target as HTMLInputElement).value;
            },
          }),
        ),
      make("button", { type: "submit" }, "Break"),
    );
  }
}

/** Draws the active faults, each with an undo button. */
export function drawFaults(
  { faults }: ClusterState,
  canAct: boolean,
  onAction: (action: Action) => void,
): readonly PageChild[] {
  if (faults.length === 0) return [];
  return [
    make("h3", {}, "Active faults"),
    make(
      "ul",
      { class: "faults", "data-part": "faults" },
      ...faults.map(({ id, spec }) => {
        const action: Action = { verb: "heal", on: getFaultId(spec) ?? id };
        return make(
          "li",
          { "data-key": id, "data-kind": spec.kind },
          make("span", {}, describeFault(spec)),
          canAct &&
            make(
              "button",
              { type: "button", "data-undo": action.on, onclick: () => onAction(action) },
              "Undo",
            ),
        );
      }),
    ),
  ];
}

function describeTarget(target: string): string {
  if (target === "etcd") return "etcd itself";
  const [from = "", to = ""] = target.split(":");
  return from === "*" ? `every link to ${to}` : `${from} – ${to}`;
}

/** Draws a labelled drop-down list. */
export function select(
  label: string,
  choices: readonly (readonly [value: string, caption: string])[],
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
      ...choices.map(([name, caption]) =>
        make("option", { value: name, selected: name === value }, caption),
      ),
    ),
  );
}
