import assert from "node:assert/strict";
import { test } from "node:test";
import type { ApiExport } from "../scripts/manual/api-model.ts";
import { renderApi } from "../scripts/manual/api-pages.ts";
import { findDeadLinks } from "../scripts/manual/dead-links.ts";
import { renderFullPages } from "../scripts/manual/full-pages.ts";
import { renderGuides } from "../scripts/manual/guide-pages.ts";

function render(files: Readonly<Record<string, string>>) {
  const paths = Object.keys(files).filter((path) => path.endsWith(".md"));
  return renderGuides(paths, (path) => files[path] ?? assert.fail(`${path} is missing`));
}

test("a paragraph that only links to an example becomes its code, and a sentence links to a page", () => {
  const link = "[examples/a.js](../examples/a.js)";
  const code = "// ```\nlinks[0](url);\n";
  const pages = render({
    "docs/a.md": `# A\n\n${link}\n\nSee ${link}.\n\n\`\`\`md\n\n${link}\n\n\`\`\`\n`,
    "examples/a.js": code,
  });
  const page = pages.get("a.md") ?? "";
  assert.ok(page.includes(`\n\`\`\`\`js\n${code}\`\`\`\`\n`), page);
  assert.ok(page.includes("See [examples/a.js](./examples-a-js.md)."), page);
  assert.ok(page.endsWith(`\`\`\`md\n\n${link}\n\n\`\`\`\n`), page);
  assert.ok(pages.get("examples-a-js.md")?.includes(code));
});

test("the whole example replaces its excerpt, but not a later code block", () => {
  const later = "Run it:\n\n```sh\nnode a.js\n```\n";
  const page = render({
    "docs/a.md": `# A\n\n[examples/a.js](../examples/a.js)\n\n\`\`\`js\nrun();\n\`\`\`\n\n${later}`,
    "examples/a.js": "setUp();\nrun();\n",
  }).get("a.md");
  assert.ok(page?.endsWith(`setUp();\nrun();\n\`\`\`\n\n</figure>\n\n${later}`), page);
});

test("links between the repository's folders lead to the site's pages", () => {
  const pages = render({
    "docs/a.md": "[b](../CHANGELOG.md#next) `[c](d)` [e](#f) [g](https://example.com/h.md)",
    "CHANGELOG.md": "[a](docs/a.md) ![b](docs/pictures/b.png)",
  });
  assert.deepEqual(Object.fromEntries(pages), {
    "a.md": "[b](./changelog.md#next) `[c](d)` [e](#f) [g](https://example.com/h.md)",
    "changelog.md": "[a](./a.md) ![b](./pictures/b.png)",
  });
});

test("a link to a file that the site lacks fails the build", () => {
  assert.throws(
    () => render({ "docs/a.md": "[raft](../packages/etcd/raft)" }),
    /docs\/a\.md: \.\.\/packages\/etcd\/raft/,
  );
});

test("two pages with one file name fail the build", () => {
  assert.throws(
    () => render({ "docs/guides/a.md": "", "docs/reference/a.md": "" }),
    /Rename docs\/reference\/a\.md/,
  );
});

test("the site has the flags and the remedies that the package leaves to the command", async () => {
  const pages = await renderFullPages();
  const commands = pages.get("docs/reference/commands.md") ?? "";
  assert.match(commands, /^## Conventions$.*^### leaderlab check$.*^ {2}--lint-only /ms);
  const rules = pages.get("docs/reference/rules.md") ?? "";
  assert.match(rules, /^## Severity$.*^### PROBE001: .*Write the key in lower case/ms);
});

test("a link is dead if its page or its anchor is missing, or if it ignores the base path", () => {
  const live = ["./b.html#here", "/x/manual/", "../", "https://example.com/"];
  const dead = ["./b.html#gone", "./c.html", "/b.html", "#here"];
  const pages = new Map([
    ["index.html", [...live, ...dead].map((link) => `<a href="${link}">`).join("")],
    ["b.html", '<h2 id="here">'],
  ]);
  assert.deepEqual(
    findDeadLinks(pages, "/x/manual/"),
    dead.map((link) => `index.html: ${link}`),
  );
});

test("a declaration links to a type whose name differs from a function's only in case", () => {
  const rest = { comment: "", members: [] };
  const exports: readonly ApiExport[] = [
    { ...rest, kind: "function", name: "lease", signatures: ["lease(): Promise<Lease>"] },
    { ...rest, kind: "type", name: "Lease", signatures: ["type Lease = bigint"] },
  ];
  const pages = renderApi([{ name: "leaderlab/a/b", comment: "", exports, shared: [] }]);
  assert.match(
    pages.get("api-a-b.md") ?? "",
    /&lt;<a href=".\/api-a-b.html#lease-1">Lease<\/a>&gt;/,
  );
});
