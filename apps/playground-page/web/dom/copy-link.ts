import { previewPageName } from "../../src/course/share-pages.ts";
import { afterFrames } from "./announce.ts";
import { make } from "./elements.ts";

/** Whether the page's address is one that other computers cannot open. */
export const isLoopback = /^(127(\.\d+){3}|0\.0\.0\.0|\[::1\]|(.+\.)?localhost)$/.test(
  location.hostname,
);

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

/** Copies text to the clipboard. Resolves to false if that fails, as in an insecure context. */
export async function copyText(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return false;
  }
}

/** Copies a link to this fragment, and resolves to the confirmation to show. */
export async function copyLink(hash: string): Promise<string> {
  if (await copyText(shareUrl(hash)))
    return isLoopback ? "Copied, for this computer only" : "Copied";
  history.replaceState(null, "", `#${hash}`);
  return "Copy it from the address bar";
}

/** Shares a fragment through a phone's share sheet, or else copies it and confirms on `button`. */
export async function shareLink(hash: string, text: string, button: Element): Promise<void> {
  const url = shareUrl(hash);
  if ("share" in navigator && matchMedia("(pointer: coarse)").matches) {
    // Dismissing the sheet rejects, which is not an error.
    return navigator.share({ text, url }).catch(() => {});
  }
  flashConfirmation(button, await copyLink(hash));
}

/** Returns the URL to share for a fragment: its preview page if it has one, or else this page. */
export function shareUrl(hash: string): string {
  return new URL(previewPageName(hash) ?? `#${hash}`, location.href).href;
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
