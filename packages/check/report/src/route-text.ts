import type { Route, RouteLink } from "@leaderlab/check-model";
import { visibleText } from "@leaderlab/text";
import { shortText } from "./short-text.ts";
import type { Style } from "./style.ts";

const marks = { sound: "", broken: "✗ ", unknown: "? " } as const;
const firstHop = "clients";
const maxWidth = 90;

const formatLink = ({ status, text }: RouteLink) => marks[status] + shortText(text, 120);

/** Formats a route as one line, such as `clients → Service lnd → ✗ nothing unlocks the wallet`. */
export function formatRoute({ subject, links, isPartial }: Route): string {
  const resolved = links.filter(({ status }) => status !== "unknown").map(formatLink);
  if (isPartial === true)
    return `The nodes of ${shortText(subject, 120)}: ${resolved.join(", ") || "nothing judged"}`;
  return [firstHop, ...links.map(formatLink)].join(" → ");
}

/** Lists the advice for each unknown link of a route, which says how to make it verifiable. */
export function listMissingParts({ links }: Route): readonly string[] {
  return links.flatMap((link) =>
    link.status === "unknown" && link.advice !== undefined
      ? [`${formatLink(link)}: ${link.advice}`]
      : [],
  );
}

/** Renders a route for a terminal, wrapped between its links, and the advice for its unknown links. */
export function routeLines(route: Route, style: Style, showsAdvice = true): readonly string[] {
  const missing = (showsAdvice ? listMissingParts(route) : []).map((line) =>
    style.wrap(`  ${visibleText(line)}`),
  );
  if (route.isPartial === true) return [style.wrap(formatRoute(route)), ...missing];
  const indent = " ".repeat(firstHop.length);
  const tones = { sound: (text: string) => text, broken: style.bad, unknown: style.warn };
  const lines = [firstHop];
  let width = firstHop.length;
  for (const link of route.links) {
    const text = visibleText(formatLink(link));
    if (width > firstHop.length && width + text.length + 3 > Math.min(maxWidth, style.width)) {
      lines.push(indent);
      width = firstHop.length;
    }
    lines.push(`${lines.pop()} → ${tones[link.status](text)}`);
    width += text.length + 3;
  }
  return [...lines.map((line) => style.wrap(line)), ...missing];
}
