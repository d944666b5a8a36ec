// VitePress's configuration. build-manual.ts copies this folder beside the pages, and adds
// collect-licenses.mjs, markdown.ts, settings.json and theme/tokens.css.
import { readLicenses } from "./collect-licenses.mjs";
import { fixAccessibility } from "./fix-accessibility.js";
import { slugify } from "./markdown.ts";
import settings from "./settings.json";

const { base, outDir, sidebar, guidePages } = settings;

/** Highlights code in the product's colours, which follow the system's light or dark mode. */
const codeTheme = {
  name: "leaderlab",
  fg: "var(--ink)",
  bg: "var(--page)",
  settings: [
    { scope: ["comment"], settings: { foreground: "var(--quiet)", fontStyle: "italic" } },
    { scope: ["string", "constant"], settings: { foreground: "var(--serve-ink)" } },
    {
      scope: ["string.unquoted.argument", "meta.template.expression"],
      settings: { foreground: "var(--ink)" },
    },
    { scope: ["keyword", "storage", "entity.name.command"], settings: { fontStyle: "bold" } },
    { scope: ["keyword.operator"], settings: { fontStyle: "" } },
    { scope: ["entity.name.tag"], settings: { foreground: "var(--ink)" } },
  ],
};

/** Keeps Vue from evaluating `{{ … }}`, which is plain text on GitHub. */
function escapeInterpolation(markdown) {
  for (const type of ["text", "code_inline"]) {
    const render = markdown.renderer.rules[type];
    markdown.renderer.rules[type] = (...args) => render(...args).replaceAll("{{", "&#123;&#123;");
  }
}

/** Turns a table's empty headers into plain cells, which screen readers don't announce. */
function demoteEmptyHeaders(markdown) {
  markdown.core.ruler.push("demote-empty-headers", ({ tokens }) => {
    for (const [index, token] of tokens.entries()) {
      if (token.type !== "th_open" || tokens[index + 1].content !== "") continue;
      token.tag = "td";
      tokens[index + 2].tag = "td";
    }
  });
}

/** Renders indented code like fenced code, which is the only kind that VitePress styles. */
function fenceIndentedCode(markdown) {
  markdown.core.ruler.push("fence-indented-code", ({ tokens }) => {
    for (const token of tokens) if (token.type === "code_block") token.type = "fence";
  });
}

/** A Vite plugin that writes the licenses of the packages in the browser's bundle. */
const writeLicenses = {
  name: "write-licenses",
  apply: ({ build }) => !build?.ssr,
  generateBundle(_options, bundle) {
    const paths = Object.values(bundle)
      .flatMap(({ moduleIds = [] }) => moduleIds)
      // Rollup marks virtual modules with a NUL.
      .filter((id) => !id.startsWith("\0"));
    this.emitFile({ type: "asset", fileName: "LICENSES.txt", source: readLicenses(".", paths) });
  },
};

/**
 * Weighs a search hit: guides first, then the reference, then declarations and the changelog.
 * It runs in the browser, so it can't refer to anything outside itself.
 */
function weighHit(guides, id, term, { title }) {
  const page = id.split("#")[0].split("/").at(-1);
  if (guides.includes(page)) return 4;
  // Someone who types a rule's id or a camel-case name wants its definition.
  const isNamed = title.toLowerCase().split(":")[0] === term;
  if (page === "rules.html") return isNamed ? 10 : 0.3;
  if (!page.startsWith("api-") && page !== "changelog.html") return 1;
  return isNamed && /[a-z][A-Z]/.test(title) ? 2 : 0.05;
}

// biome-ignore lint/style/noDefaultExport: VitePress requires it.
export default {
  base,
  outDir,
  title: "leaderlab",
  description:
    "A simulated lnd, alone or as a leader-elected cluster, that fails when you tell it to",
  head: [["link", { rel: "icon", type: "image/svg+xml", href: `${base}icon.svg` }]],
  appearance: false,
  metaChunk: true,
  // dead-links.ts checks the built pages instead, with their anchors.
  ignoreDeadLinks: true,
  markdown: {
    theme: codeTheme,
    anchor: { slugify },
    attrs: { disable: true },
    config: (markdown) =>
      markdown
        .disable("emoji")
        .use(escapeInterpolation)
        .use(demoteEmptyHeaders)
        .use(fenceIndentedCode),
  },
  vite: { plugins: [fixAccessibility, writeLicenses], build: { chunkSizeWarningLimit: 2000 } },
  themeConfig: {
    logo: { src: "/icon.svg", alt: "" },
    nav: [
      { text: "Manual", link: "/start", activeMatch: "^/(?!api|$)" },
      { text: "API", link: "/api", activeMatch: "^/api" },
      // The target makes the router leave the manual.
      { text: "Course", link: "../", target: "_self" },
    ],
    sidebar,
    search: {
      provider: "local",
      options: {
        miniSearch: {
          searchOptions: {
            combineWith: "AND",
            fuzzy: 0.1,
            // VitePress sends this function's source to the browser, so it has to contain the list.
            boostDocument: new Function(
              "...hit",
              `return (${weighHit})(${JSON.stringify(guidePages)}, ...hit)`,
            ),
          },
        },
      },
    },
  },
};
