/** The side panel's forms. Each keeps what the user has typed for as long as it is open. */
import { type NetworkView, suggestNodeName } from "../../../src/develop/network-view.ts";
import { make, type PageChild } from "../../dom/elements.ts";
import { selectField, textField } from "../controls.ts";
import { addNode, fund, openChannel, removeNode } from "../lab-commands.ts";
import type { FormRequest } from "./panel-context.ts";

export interface PanelForm {
  readonly title: string;
  readonly hint: string;
  /** The caption of its submit button. */
  readonly verb: string;
  drawFields(view: NetworkView): readonly PageChild[];
  /** Sends the form, and resolves with a confirmation. */
  submit(): Promise<string>;
  /** Returns the node to show once the form has been sent, if it is not the one shown before. */
  getResult?(): string;
}

/** Creates a form with its default values. */
export function createForm(request: FormRequest, view: NetworkView): PanelForm {
  if (request.form === "addNode") return createNodeForm(view);
  if (request.form === "openChannel") return createChannelForm(request, view);
  return request.form === "fund" ? createFundForm(request.name) : createRemovalForm(request.name);
}

function createNodeForm({ nodes }: NetworkView): PanelForm {
  const draft = { name: suggestNodeName(nodes.map(({ name }) => name)), version: "" };
  return {
    title: "Add a node",
    hint: "A simulated lnd with its own wallet and ports.",
    verb: "Add",
    drawFields: () => [
      textField("Name", draft.name, setter(draft, "name"), { autocapitalize: "none" }),
      textField("lnd version (optional)", draft.version, setter(draft, "version"), {
        placeholder: "such as 0.19",
      }),
    ],
    submit: () => addNode(draft.name.trim(), draft.version.trim()),
    getResult: () => draft.name.trim(),
  };
}

function createChannelForm(ends: { from: string; to?: string }, view: NetworkView): PanelForm {
  const listNames = ({ nodes }: NetworkView) =>
    nodes.filter(({ details }) => details !== undefined).map(({ name }) => name);
  const others = listNames(view).filter((name) => name !== ends.from);
  const linked = view.nodes
    .find(({ name }) => name === ends.from)
    ?.channels.flatMap(({ from, to }) => [from, to]);
  const draft = {
    from: ends.from,
    to: ends.to ?? others.find((name) => !linked?.includes(name)) ?? others[0] ?? ends.from,
    capacity: "1,000,000",
    pushed: "0",
    isPrivate: false,
    isConfirmed: true,
  };
  return {
    title: "Open a channel",
    hint:
      others.length > 0
        ? "The lab gives the first node the coins that it needs."
        : "A channel needs two nodes. Add a node first.",
    verb: "Open",
    drawFields: (current) => {
      const choices = listNames(current).map((name) => [name, name] as const);
      return [
        make(
          "div",
          { class: "row halves" },
          selectField("From", choices, draft.from, setter(draft, "from")),
          selectField("To", choices, draft.to, setter(draft, "to")),
        ),
        make(
          "div",
          { class: "row halves" },
          amountField("Capacity, sat", draft.capacity, setter(draft, "capacity")),
          amountField("Push amount, sat", draft.pushed, setter(draft, "pushed")),
        ),
        checkbox("Private", draft.isPrivate, setter(draft, "isPrivate")),
        checkbox("Mine blocks to confirm it", draft.isConfirmed, setter(draft, "isConfirmed")),
      ];
    },
    submit: () => openChannel(draft),
  };
}

function createFundForm(name: string): PanelForm {
  const draft = { amount: "100,000,000", isConfirmed: true };
  return {
    title: `Fund ${name}`,
    hint: "Sends coins to its on-chain wallet.",
    verb: "Send",
    drawFields: () => [
      amountField("Amount, sat", draft.amount, setter(draft, "amount")),
      checkbox("Mine a block to confirm it", draft.isConfirmed, setter(draft, "isConfirmed")),
    ],
    submit: () => fund(name, draft.amount, draft.isConfirmed),
  };
}

function createRemovalForm(name: string): PanelForm {
  return {
    title: `Remove ${name}?`,
    hint: "This closes its channels, and deletes its wallet and credentials for good.",
    verb: `Remove ${name}`,
    drawFields: () => [],
    submit: () => removeNode(name),
  };
}

function setter<Draft, Key extends keyof Draft>(draft: Draft, key: Key) {
  return (value: Draft[Key]) => {
    draft[key] = value;
  };
}

function amountField(label: string, value: string, onInput: (value: string) => void): Element {
  return textField(label, value, onInput, { inputmode: "numeric" });
}

function checkbox(label: string, checked: boolean, onChange: (checked: boolean) => void): Element {
  const onchange = ({ target }: Event) => onChange((target as HTMLInputElement).checked);
  const input = make("input", { type: "checkbox", checked, onchange });
  return make("label", { class: "check", "data-key": label }, input, label);
}
