import { make, type PageChild } from "../../dom/elements.ts";

/** A tab's name, and what its button shows. */
export type Tab<Name extends string> = readonly [name: Name, ...caption: readonly PageChild[]];

/** Returns the id of a tab's button, with which its panel is labelled. */
export const getTabId = (name: string) => `tab-${name}`;

/** Draws tabs that the arrow keys, Home and End move between. */
export function drawTabList<Name extends string>(
  label: string,
  tabs: readonly Tab<Name>[],
  current: Name,
  onChoose: (name: Name) => void,
): Element {
  const index = tabs.findIndex(([name]) => name === current);
  const targets: Readonly<Record<string, number>> = {
    ArrowLeft: index - 1,
    ArrowRight: (index + 1) % tabs.length,
    Home: 0,
    End: -1,
  };
  const onkeydown = (event: Event) => {
    const target = targets[(event as KeyboardEvent).key];
    const [name] = target === undefined ? [] : (tabs.at(target) ?? []);
    if (name === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    onChoose(name);
    document.getElementById(getTabId(name))?.focus();
  };
  return make(
    "div",
    { role: "tablist", "aria-label": label, onkeydown },
    ...tabs.map(([name, ...caption]) =>
      make(
        "button",
        {
          type: "button",
          role: "tab",
          id: getTabId(name),
          "aria-selected": String(name === current),
          tabindex: name === current ? 0 : -1,
          onclick: () => onChoose(name),
        },
        ...caption,
      ),
    ),
  );
}
