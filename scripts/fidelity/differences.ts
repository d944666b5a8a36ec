import { bulletList } from "../reference/markdown.ts";

/** Known differences between leaderlab and a real program: Markdown text, by topic. */
export type Differences = Readonly<Record<string, string>>;

/** Renders a list with one item per topic. */
export function renderDifferences(differences: Differences): string {
  return bulletList(formatItems(differences));
}

/** Renders a numbered list, for topics that are ordered by importance. */
export function renderRankedDifferences(differences: Differences): string {
  return formatItems(differences)
    .map((item, index) => `${index + 1}. ${item}`)
    .join("\n");
}

function formatItems(differences: Differences): readonly string[] {
  return Object.entries(differences).map(([topic, text]) => `**${topic}.** ${text}`);
}
