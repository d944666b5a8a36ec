// Writes docs/lnd-versions.md from the table of changes between lnd releases.

import { writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import type { VersionChange } from "../packages/lnd-node/src/versions/version-change.ts";
import { versionChangeSections } from "../packages/lnd-node/src/versions/version-changes.ts";
import { codeList, table } from "./fidelity/markdown.ts";

const page = new URL("../docs/lnd-versions.md", import.meta.url);

const shortName = (name: string) => name.replace(/^(\w+ )?\w+\./, "");

function describeChange(change: VersionChange): string {
  const { summary, when, methods = [], oldDefaults = {} } = change;
  const list = (label: string, names: readonly string[] = []) =>
    names.length === 0 ? [] : [`${label}: ${codeList(names)}.`];
  const methodNames = methods.map(shortName);
  return [
    ...(when === undefined
      ? [summary, ...list("Methods", methodNames)]
      : [`${codeList(methodNames)} ${when}: ${summary}.`]),
    ...list("New flags", change.addsFlags),
    ...list("Deprecated flags", change.deprecatesFlags),
    ...list("Removed flags", change.removesFlags),
    ...list(
      "Earlier defaults",
      Object.entries(oldDefaults).map((entry) => entry.join("=")),
    ),
    ...list("New in the API", change.addsApi?.map(shortName)),
  ]
    .join(" ")
    .trim();
}

/** Renders the page as Markdown. */
export function renderVersions(): string {
  const sections = Object.entries(versionChangeSections).map(([heading, changes]) => {
    const rows = Object.values(changes).map((change) => [
      change.since.join(", "),
      describeChange(change),
      change.isSimulated ? "yes" : "no",
    ]);
    return `## ${heading}\n\n${table(["since", "change", "simulated"], rows)}\n`;
  });
  return `# lnd versions

What an application or an operator can notice between lnd 0.17 and master. The facts come from lnd's release notes and the source
at its tags; no old release was run. Simulated nodes, [\`leaderlab upgrade\`](upgrade.md) and this page (\`npm run gen\`) read the
same table, in [packages/lnd-node/src/versions](../packages/lnd-node/src/versions).

Choose a version with \`--sim.version=0.18.2\`, \`up --lnd-version\`, \`startLnd({ version })\` or a scenario's \`lndVersion\`. Where a change is
not simulated, every version behaves alike. Methods and fields that came with a minor version are in
[lnd-api-history.tsv](../packages/proto/protos/lnd-api-history.tsv).

${sections.join("\n")}`;
}

if (process.argv[1] === fileURLToPath(import.meta.url)) writeFileSync(page, renderVersions());
