import type { CheckReport } from "../model/check-report.ts";
import type { Route, RouteLink } from "../model/route/route.ts";
import type { Style } from "./style.ts";
import { shortText, visibleText } from "./visible-text.ts";

const marks = { sound: "", broken: "✗ ", unknown: "? " } as const;
const start = "clients";
const maxWidth = 90;

const formatLink = ({ status, text }: RouteLink) => marks[status] + shortText(text, 120);

/** Formats a route as one line, such as `clients → Service lnd → ✗ nothing unlocks the wallet`. */
export function formatRoute({ links }: Route): string {
  return [start, ...links.map(formatLink)].join(" → ");
}

/** Lists what to supply for each unknown link of a route. */
export function listMissingParts({ links }: Route): readonly string[] {
  return links.flatMap((link) =>
    link.status === "unknown" && link.advice !== undefined
      ? [`${formatLink(link)}: ${link.advice}`]
      : [],
  );
}

/** Renders a route for a terminal, wrapped between its links. */
export function routeLines(route: Route, style: Style): readonly string[] {
  const indent = " ".repeat(start.length);
  const tones = { sound: (text: string) => text, broken: style.bad, unknown: style.warn };
  const lines = [start];
  let width = start.length;
  for (const link of route.links) {
    const text = visibleText(formatLink(link));
    if (width > start.length && width + text.length + 3 > maxWidth) {
      lines.push(indent);
      width = start.length;
    }
    lines.push(`${lines.pop()} → ${tones[link.status](text)}`);
    width += text.length + 3;
  }
  return [...lines, ...listMissingParts(route).map((line) => `  ${visibleText(line)}`)];
}

const caveats = {
  broken: "The route works only if something outside these files repairs it",
  unknown: "The route is incomplete",
} as const;

/** Returns the sentences that a passing verdict gets for broken and unknown links, each with a leading space. */
export function noteIncompleteRoutes(reports: readonly CheckReport[]): string {
  const links = reports.flatMap(({ routes = [] }) => routes).flatMap((route) => route.links);
  return Object.entries(caveats)
    .map(([status, caveat]) => {
      const kinds = new Set(links.filter((link) => link.status === status).map(({ kind }) => kind));
      return kinds.size === 0 ? "" : ` ${caveat} (${status}: ${[...kinds].join(", ")}).`;
    })
    .join("");
}
