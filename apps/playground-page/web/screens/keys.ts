import { part } from "../dom/elements.ts";

/** The commands bound to keys and buttons. */
export interface PageActions {
  readonly toggle: () => void;
  readonly step: (direction: 1 | -1) => void;
  readonly seek: (byMs: number) => void;
  readonly toStart: () => void;
  readonly toEnd: () => void;
  readonly zoom: (factor: number) => void;
  readonly showAll: () => void;
  readonly selectNext: (direction: 1 | -1) => void;
  readonly present: () => void;
  /** Resets the screen to how it was opened. */
  readonly reset: () => void;
  /** Handles a letter, which acts on the selected node, or a digit, which picks an answer. */
  readonly press: (key: string) => void;
}

/**
 * Binds the keyboard shortcuts. Letter shortcuts only apply while no form field has focus, and the
 * user can turn them off.
 */
export function listenToKeys(actions: PageActions): void {
  const helpDialog = part<HTMLDialogElement>("help");
  const letterShortcutsCheckbox = part<HTMLInputElement>("letters");
  const keyHandlers: Readonly<Record<string, (event: KeyboardEvent) => void>> = {
    " ": ({ repeat }) => repeat || actions.toggle(),
    ArrowLeft: ({ shiftKey }) => (shiftKey ? actions.seek(-1000) : actions.step(-1)),
    ArrowRight: ({ shiftKey }) => (shiftKey ? actions.seek(1000) : actions.step(1)),
    ArrowUp: () => actions.selectNext(-1),
    ArrowDown: () => actions.selectNext(1),
    Home: actions.toStart,
    End: actions.toEnd,
    "+": () => actions.zoom(0.5),
    "-": () => actions.zoom(2),
    "0": actions.showAll,
    "?": () => helpDialog.showModal(),
    Escape: () => {
      if (document.body.classList.contains("presenting")) actions.present();
    },
  };
  reserveSpaceForPlayback(actions.toggle);
  addEventListener("keydown", (event) => {
    const { key, target } = event;
    // Leave Escape to the browser while it has a definition to close.
    if (key === "Escape" && part("definition").matches(":popover-open")) return;
    if (event.ctrlKey || event.metaKey || event.altKey || areKeysOff()) return;
    const element = target as HTMLElement;
    const isNextStep = key === "n" && element.matches(".guess-field input");
    if (element.matches("input, textarea, select") && key !== "Escape" && !isNextStep) return;
    if (key === " " && element.matches("button, a, summary")) return;
    const handler = Object.hasOwn(keyHandlers, key) ? keyHandlers[key] : undefined;
    if (handler !== undefined) {
      event.preventDefault();
      handler(event);
    } else if (letterShortcutsCheckbox.checked && !event.repeat && /^[a-z1-9]$/i.test(key)) {
      if (key.toUpperCase() === "P") actions.present();
      else if (key.toUpperCase() === "R") actions.reset();
      else actions.press(key.toUpperCase());
    }
  });
}

/** Dialogs and the Develop view have no player, so keys keep their usual meaning there. */
function areKeysOff(): boolean {
  return document.querySelector("dialog[open], [data-screen=develop]") !== null;
}

/**
 * Makes Space toggle playback even after a mouse click on a button. A clicked button keeps focus,
 * so Space would otherwise press it again, for example restarting a node that was just killed.
 * Space only presses a button that was focused with the keyboard.
 */
function reserveSpaceForPlayback(toggle: () => void): void {
  let clickedButton: Element | null = null;
  addEventListener("pointerdown", ({ target }) => {
    clickedButton = (target as Element).closest("button, [role=button]");
  });
  const onKey = (event: KeyboardEvent) => {
    if (event.key === "Tab") clickedButton = null;
    if (event.key !== " " || event.target !== clickedButton || areKeysOff()) return;
    event.preventDefault();
    event.stopPropagation();
    if (!event.repeat) toggle();
  };
  addEventListener("keydown", onKey, { capture: true });
}

/** Binds the buttons that also have a shortcut. */
export function listenToButtons(actions: PageActions): void {
  const buttons: Readonly<Record<string, () => void>> = {
    play: actions.toggle,
    previous: () => actions.step(-1),
    next: () => actions.step(1),
    "to-end": actions.toEnd,
    "zoom-in": () => actions.zoom(0.5),
    "zoom-out": () => actions.zoom(2),
    "show-all": actions.showAll,
    present: actions.present,
    leave: actions.present,
    keys: () => part<HTMLDialogElement>("help").showModal(),
    lessons: () => {
      location.hash = "lessons";
    },
  };
  for (const [name, handler] of Object.entries(buttons))
    part(name).addEventListener("click", handler);
}
