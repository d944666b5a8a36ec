/** The form controls that the Develop view's cards share. */
import { afterFrames } from "../dom/announce.ts";
import { type Attributes, make, type PageChild, setText } from "../dom/elements.ts";
import type { CardAction } from "./lab-model.ts";

const confirmationMs = 2000;

export type Choice<Value extends string> = readonly [value: Value, caption: string];

export function button(caption: string, onclick: () => unknown, attributes: Attributes = {}) {
  return make("button", { type: "button", onclick: () => void onclick(), ...attributes }, caption);
}

/** Draws a button that copies `text`. `name` is its accessible name, and must contain the caption. */
export function copyButton(caption: string, name: string, text: string, style?: string) {
  const onclick = async ({ currentTarget }: Event) => {
    const target = currentTarget as HTMLElement;
    if (!(await copy(text))) return;
    target.setAttribute("data-copied", "");
    setText("copy-status", name.replace("Copy", "Copied"));
    afterFrames(confirmationMs, () => target.removeAttribute("data-copied"));
  };
  return make(
    "button",
    { type: "button", class: `copy ${style ?? ""}`, "aria-label": name, onclick },
    make("span", {}, caption),
  );
}

/** Copies text. Over plain HTTP from another machine, only the legacy command is available. */
async function copy(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    const focused = document.activeElement as HTMLElement | null;
    const field = make<HTMLTextAreaElement>("textarea", { class: "unseen" }, text);
    // Everything outside a modal dialog is inert, and cannot be selected.
    (focused?.closest("dialog") ?? document.body).append(field);
    field.select();
    const isCopied = document.execCommand("copy");
    field.remove();
    focused?.focus();
    return isCopied;
  }
}

/** Draws a group of buttons of which one is pressed. */
export function segmented<Value extends string>(
  name: string,
  choices: readonly Choice<Value>[],
  current: Value,
  onChoose: (value: Value) => void,
) {
  return make(
    "div",
    { class: "segmented", role: "group", "aria-label": name },
    ...choices.map(([value, caption]) =>
      button(caption, () => onChoose(value), { "aria-pressed": String(value === current) }),
    ),
  );
}

export function selectField<Value extends string>(
  label: string,
  choices: readonly Choice<Value>[],
  current: Value,
  onChoose: (value: Value) => void,
) {
  const onchange = ({ target }: Event) => onChoose((target as HTMLSelectElement).value as Value);
  const options = choices.map(([value, caption]) =>
    make("option", { value, selected: value === current }, caption),
  );
  const select = make("select", { onchange, "aria-label": label }, ...options);
  return make("label", { "data-key": label }, make("span", {}, label), select);
}

export function textField(
  label: string,
  value: string,
  onInput: (value: string) => void,
  attributes: Attributes = {},
) {
  const oninput = ({ target }: Event) => onInput((target as HTMLInputElement).value);
  const input = make("input", {
    value,
    oninput,
    autocomplete: "off",
    spellcheck: "false",
    ...attributes,
  });
  return make("label", { class: "grow", "data-key": label }, make("span", {}, label), input);
}

/** Draws a row of fields and buttons. Pressing Enter in a field calls `onSubmit`. */
export function formRow(onSubmit: () => unknown, ...children: readonly PageChild[]) {
  const onsubmit = (event: Event) => {
    event.preventDefault();
    void onSubmit();
  };
  return make("form", { class: "row", onsubmit }, ...children);
}

/** Draws an action's result as a status message. `extras` follow its text. */
export function drawResult(
  { isBusy, message, error }: CardAction,
  ...extras: readonly PageChild[]
) {
  const text = isBusy ? "Working …" : (error?.message ?? message);
  const code = error?.code === undefined ? undefined : make("code", {}, error.code);
  const style = error === undefined ? "result" : "result problem";
  return make(
    "div",
    { role: "status" },
    text !== "" && make("div", { class: style }, make("p", {}, text), ...extras, code),
  );
}
