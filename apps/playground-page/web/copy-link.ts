import { afterFrames } from "./announce.ts";
import { make } from "./elements.ts";

const confirmationMs = 2000;
const confirming = new WeakSet<Element>();

/** Shows on a button for a moment what it did. */
export function confirmOn(button: Element, words: string): void {
  if (confirming.has(button)) return;
  const label = button.textContent;
  confirming.add(button);
  button.textContent = words;
  afterFrames(confirmationMs, () => {
    button.textContent = label;
    confirming.delete(button);
  });
}

/** Copies the page's address with this part after `#`; resolves with what to say. */
export async function copyLink(hash: string): Promise<string> {
  const link = `${location.href.split("#")[0]}#${hash}`;
  try {
    await navigator.clipboard.writeText(link);
    return "Copied";
  } catch {
    // Without a secure page there is no clipboard: the address bar has the link.
    history.replaceState(null, "", link);
    return "The address has it";
  }
}

/** A command that a click copies. */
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
  const about = { title: `Copy: ${command}`, "data-key": command, onclick: copy };
  return make("button", { type: "button", class: "command", ...about }, command);
}
