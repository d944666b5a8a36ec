import type { ApiExport, ApiItem, ApiModule } from "./api-model.ts";
import { escapeHtml, slugify } from "./markdown.ts";
import { simplify } from "./simplify-api.ts";

const sectionTitles: Readonly<Record<ApiExport["kind"], string>> = {
  function: "Functions",
  constant: "Constants",
  class: "Classes",
  type: "Types",
};

/** A longer declaration is cut here. Computed types can run to thousands of characters. */
const maxSignatureLength = 700;
const maxLineLength = 80;

/** Returns the address of the export with this name, if there is one. */
type FindLink = (name: string) => string | undefined;

/** Returns the name of an entry point's page, such as `api-cluster-memory`. */
export function toPageName(module: string): string {
  return `api-${module.replace("leaderlab/", "").replaceAll("/", "-")}`;
}

/** Renders the API reference, by file name: an overview, and a page for each entry point. */
export function renderApi(modules: readonly ApiModule[]): ReadonlyMap<string, string> {
  const anchors = new Map(modules.map((module) => [module.name, assignAnchors(module)]));
  const linkTo = (module: string, name: string) => {
    const anchor = anchors.get(module)?.get(name);
    return anchor && `./${toPageName(module)}.html#${anchor}`;
  };
  const pages = modules.map((module) => {
    const findLink: FindLink = (name) => {
      const shared = module.shared.find((other) => other.name === name);
      return (
        linkTo(shared?.module ?? module.name, name) ??
        linkTo("leaderlab/clock", name) ??
        // `StartXOptions` is the exported `XOptions`, with shorthands.
        linkTo(module.name, name.replace(/^Start(?=\w+Options$)/, ""))
      );
    };
    return [
      `${toPageName(module.name)}.md`,
      renderModule(simplify(module, modules), findLink),
    ] as const;
  });
  return new Map([["api.md", renderOverview(modules)], ...pages]);
}

function renderOverview(modules: readonly ApiModule[]): string {
  const rows = modules.map(({ name, comment }) => {
    const [summary = ""] = comment.split("\n\n");
    return `| [\`${name}\`](./${toPageName(name)}.md) | ${summary.replaceAll("\n", " ")} |`;
  });
  return `# API reference

Each entry point of the package has a page, which is generated from its type declarations.

| Import from | For |
|---|---|
${rows.join("\n")}
`;
}

/** The generated message types have no comments, and there are hundreds, so they get no headings. */
function isMessageType(module: ApiModule, { kind }: ApiExport): boolean {
  return kind === "type" && module.name.includes("/proto/");
}

/** Groups the exports that get a heading. `start…` functions and their options come first. */
function listSections(module: ApiModule) {
  const rank = ({ name, kind }: ApiExport) => Number(kind !== "function" || !/^start/.test(name));
  const sorted = module.exports
    .filter((item) => !isMessageType(module, item))
    .sort((a, b) => rank(a) - rank(b) || a.name.localeCompare(b.name, "en"));
  return Object.entries(sectionTitles)
    .map(([kind, title]) => ({ title, items: sorted.filter((item) => item.kind === kind) }))
    .filter(({ items }) => items.length > 0);
}

/** Numbers the anchors of names that differ only in case, as Markdown does. */
function assignAnchors(module: ApiModule): ReadonlyMap<string, string> {
  const headings = listSections(module).flatMap(({ title, items }) => [
    title,
    ...items.map(({ name }) => name),
  ]);
  const slugs = headings.map(slugify);
  return new Map(
    headings.map((heading, index) => {
      const repeats = slugs.slice(0, index).filter((slug) => slug === slugs[index]).length;
      return [heading, slugify(heading) + (repeats > 0 ? `-${repeats}` : "")];
    }),
  );
}

function renderModule(module: ApiModule, findLink: FindLink): string {
  const messages = module.exports.filter((item) => isMessageType(module, item));
  const shared = module.shared.map(({ name }) => linkNames(name, findLink));
  return [
    "---\noutline: [2, 3]\npageClass: api\n---",
    `# ${module.name}`,
    module.comment,
    ...listSections(module).flatMap(({ title, items }) => [
      `## ${title}`,
      ...items.map((item) => renderExport(item, findLink)),
    ]),
    ...renderNames("Message types", messages.map(({ name }) => name).sort()),
    ...renderNames("Shared with other entry points", shared),
  ].join("\n\n");
}

function renderNames(title: string, names: readonly string[]): readonly string[] {
  const items = names.map((name) => `<li>${name}</li>`).join("\n");
  return names.length === 0 ? [] : [`## ${title}`, `<ul class="names">\n${items}\n</ul>`];
}

function renderExport(item: ApiExport, findLink: FindLink): string {
  const findOther: FindLink = (name) => (name === item.name ? undefined : findLink(name));
  const signatures = item.signatures.map((signature) => linkNames(wrap(signature), findOther));
  const members = item.members.map((member) => renderMember(member, findOther));
  return [
    `### ${item.name}`,
    ...signatures.map((html) => `<pre class="signature" v-pre>${html}</pre>`),
    item.comment,
    ...(members.length === 0 ? [] : ['<dl class="members">', ...members, "</dl>"]),
  ].join("\n\n");
}

function renderMember({ name, signatures, comment }: ApiItem, findLink: FindLink): string {
  const terms = signatures.map((signature) => {
    const start = signature.indexOf(name);
    const rest = linkNames(shorten(signature.slice(start + name.length)), findLink);
    return `<dt v-pre>${signature.slice(0, start)}<b>${escapeHtml(name)}</b>${rest}</dt>`;
  });
  return `${terms.join("\n")}\n<dd>\n\n${comment}\n\n</dd>`;
}

/** Puts each parameter or alternative of a long declaration on its own line. */
function wrap(signature: string): string {
  if (signature.length <= maxLineLength) return signature;
  const isUnionOfObjects = /^type \w+ = [^"]/.test(signature);
  let depth = 0;
  const wrapped = signature.replace(/=>|[<([{]|[>)\]}]|, | [|=] /g, (token) => {
    const isCall = !signature.startsWith("type ");
    if ("<([{".includes(token)) return depth++ === 0 && token === "(" && isCall ? "(\n  " : token;
    if (">)]}".includes(token)) return --depth === 0 && token === ")" && isCall ? "\n)" : token;
    if (token === ", " && depth === 1 && isCall) return ",\n  ";
    return depth === 0 && isUnionOfObjects && /[|=] /.test(token) ? `\n ${token}` : token;
  });
  return wrapped.replace("(\n  \n)", "()").split("\n").map(shorten).join("\n");
}

function shorten(text: string): string {
  if (text.length <= maxSignatureLength) return text;
  return `${text.slice(0, text.lastIndexOf(" ", maxSignatureLength))} …`;
}

/** Returns a declaration as HTML, in which the names of documented types are links. */
function linkNames(code: string, findLink: FindLink): string {
  return escapeHtml(code).replace(/"[^"]*"|\b[A-Z]\w*|^\w+$/g, (name) => {
    const link = findLink(name);
    return link === undefined ? name : `<a href="${link}">${name}</a>`;
  });
}
