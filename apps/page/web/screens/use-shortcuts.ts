import { useWindowEvent } from "../ui/use-window-event.ts";
import { usePage } from "./page-context.ts";

/** Handlers by `KeyboardEvent.key`, with letters in upper case. */
type Shortcuts = Readonly<Record<string, ((event: KeyboardEvent) => unknown) | undefined>>;

export const isDialogOpen = () => document.querySelector("dialog[open]") !== null;

/** Binds keys while the component is mounted. The user can turn letters and digits off. */
export function useShortcuts(shortcuts: Shortcuts): void {
  const { hasLetterKeys } = usePage();
  useWindowEvent("keydown", (event) => {
    const isLetter = /^[a-z1-9]$/i.test(event.key);
    const handler = shortcuts[isLetter ? event.key.toUpperCase() : event.key];
    const isMuted = isLetter && (!hasLetterKeys || event.repeat);
    if (handler === undefined || isMuted || hasUsualMeaning(event)) return;
    event.preventDefault();
    // A component that this key mounts must not get the same key again.
    event.stopImmediatePropagation();
    handler(event);
  });
}

/** Binds the digits from 1 to the items of a list. */
export function useDigits<Item>(items: readonly Item[], onPress: (item: Item) => void): void {
  useShortcuts(Object.fromEntries(items.map((item, index) => [index + 1, () => onPress(item)])));
}

/** Whether the browser, a dialog or the focused control has its own use for a key. */
function hasUsualMeaning({ key, target, ctrlKey, metaKey, altKey }: KeyboardEvent): boolean {
  const hasModifier = ctrlKey || metaKey || altKey;
  if (hasModifier || isDialogOpen()) return true;
  if (key === "Escape") return document.querySelector(":popover-open, .menu-items") !== null;
  const element = target as Element;
  if (key === "n" && element.matches(".guess-field input")) return false;
  return element.matches(`input, textarea, select${key === " " ? ", button, a, summary" : ""}`);
}
