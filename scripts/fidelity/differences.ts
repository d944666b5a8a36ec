import { bulletList } from "../reference/markdown.ts";

/** Known differences between leaderlab and a real program: Markdown text, by topic. */
export type Differences = Readonly<Record<string, string>>;

/** Renders a list with one item per topic. */
export function renderDifferences(differences: Differences): string {
  return bulletList(Object.entries(differences).map(([topic, text]) => `**${topic}.** ${text}`));
}
