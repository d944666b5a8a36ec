export interface Tab<Name extends string> {
  readonly name: Name;
  readonly caption: string;
  readonly count?: string;
  readonly errors?: number;
}

interface TabListProps<Name extends string> {
  readonly label: string;
  readonly tabs: readonly Tab<Name>[];
  readonly value: Name;
  readonly onChange: (name: NoInfer<Name>) => void;
}

/** Returns the id of a tab's button, with which its panel is labelled. */
export const getTabId = (name: string) => `tab-${name}`;

/** Tabs that the arrow keys, Home and End move between. */
export function TabList<Name extends string>({ label, tabs, value, onChange }: TabListProps<Name>) {
  const index = tabs.findIndex(({ name }) => name === value);
  const targets = { ArrowLeft: index - 1, ArrowRight: (index + 1) % tabs.length, Home: 0, End: -1 };
  const onKeyDown = (event: KeyboardEvent) => {
    const tab = event.key in targets && tabs.at(targets[event.key as keyof typeof targets]);
    if (!tab) return;
    event.preventDefault();
    onChange(tab.name);
    document.getElementById(getTabId(tab.name))?.focus();
  };
  return (
    <div role="tablist" aria-label={label} onKeyDown={onKeyDown}>
      {tabs.map(({ name, caption, count, errors = 0 }) => (
        <button
          key={name}
          type="button"
          role="tab"
          id={getTabId(name)}
          aria-selected={name === value}
          tabIndex={name === value ? 0 : -1}
          onClick={() => onChange(name)}
        >
          {caption}
          {count && <small> {count}</small>}
          {errors > 0 && <small class="errors"> {errors} failed</small>}
        </button>
      ))}
    </div>
  );
}
