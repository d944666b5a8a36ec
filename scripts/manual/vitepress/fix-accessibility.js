/** Corrections to the ARIA roles in VitePress's default theme, by component. */
const replacements = {
  "VPLocalNav.vue": [[':class="classes"', ':class="classes" role="navigation" aria-label="Page"']],
  "VPNavBarSearchButton.vue": [
    // The button's name must contain its visible text, so the shortcut is drawn by the style sheet.
    [
      '<kbd class="DocSearch-Button-Key">K</kbd>',
      '<kbd class="DocSearch-Button-Key letter"></kbd>',
    ],
  ],
  "VPSidebarItem.vue": [
    // No group can be collapsed, so its title is not a button.
    [':role="itemRole"', ""],
    [':tabindex="item.items && 0"', ""],
  ],
  "VPLocalSearchBox.vue": [
    ['role="button"', 'role="dialog" aria-modal="true"'],
    [`:aria-owns="results?.length ? 'localsearch-list' : undefined"`, ""],
    ['aria-expanded="true"', ""],
    ['aria-haspopup="listbox"', ""],
    ['class="search-keyboard-shortcuts"', 'class="search-keyboard-shortcuts" aria-hidden="true"'],
    [`:aria-label="[...p.titles, p.title].join(' > ')"`, ""],
    ['class="title-icon"', 'class="title-icon" aria-hidden="true"'],
    // An option must not contain a link, so the link becomes the option.
    [`:id="'localsearch-item-' + index"`, ""],
    [`:aria-selected="selectedIndex === index ? 'true' : 'false'"`, ""],
    ['role="option"', 'role="none"'],
    [
      ':href="p.id"',
      `:href="p.id" :id="'localsearch-item-' + index" role="option" :aria-selected="selectedIndex === index"`,
    ],
  ],
};

/** A Vite plugin that applies the corrections. It fails if an upgrade has changed a component. */
export const fixAccessibility = {
  name: "fix-accessibility",
  enforce: "pre",
  transform(code, id) {
    return replacements[id.split("/").at(-1)]?.reduce((text, [from, to]) => {
      if (!text.includes(from)) this.error(`${from} is gone; update fix-accessibility.js.`);
      return text.replace(from, to);
    }, code);
  },
};
