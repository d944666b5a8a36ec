import { afterFrames } from "./announce.ts";
import { make } from "./elements.ts";

const confirmationMs = 2000;
const flashingButtons = new WeakSet<Element>();

/** Briefly replaces a button's label with a confirmation. */
export function flashConfirmation(button: Element, caption: string): void {
  if (flashingButtons.has(button)) return;
  const label = button.textContent;
  flashingButtons.add(button);
  button.textContent = caption;
  afterFrames(confirmationMs, () => {
    button.textContent = label;
    flashingButtons.delete(button);
  });
}

/** Copies the page's URL with this fragment, and resolves to the confirmation to show. */
export async function copyLink(hash: string): Promise<string> {
  const link = `${location.href.split("#")[0]}#${hash}`;
  try {
    await navigator.clipboard.writeText(link);
    return "Copied";
  } catch {
    // The clipboard needs a secure context, so fall back to the address bar.
    history.replaceState(null, "", link);
    return "The address has it";
  }
}

/** Draws a command that is copied when clicked. */
export function copyButton(command: string): HTMLElement {
  const copy = ({ currentTarget }: Event) => {
    const button = currentTarget as HTMLElement;
    void navigator.clipboard.writeText(command).then(
      () => {
        button.setAttribute("data-copied", "");
        afterFrames(confirmationMs, () => button.removeAttribute("data-copied"));
      },
      () => getSelection()?.selectAllChildren(button),
    );
  };
  const attributes = { title: `Copy: ${command}`, "data-key": command, onclick: copy };
  return make("button", { type: "button", class: "command", ...attributes }, command);
}
