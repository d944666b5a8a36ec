import { formatGoFloat } from "./go-number.ts";
import type { Distribution, Labels, MetricFamily } from "./metric-family.ts";

/** The content type of `renderMetrics`, as in Prometheus' Go client. */
export const metricsContentType = "text/plain; version=0.0.4; charset=utf-8; escaping=underscores";

/**
 * Renders metrics in Prometheus' text format, sorted by name and labels as its Go client does.
 * https://prometheus.io/docs/instrumenting/exposition_formats/#text-based-format
 */
export function renderMetrics(families: readonly MetricFamily[]): string {
  const lines = families.toSorted((a, b) => (a.name < b.name ? -1 : 1)).flatMap(renderFamily);
  return `${lines.join("\n")}\n`;
}

function renderFamily(family: MetricFamily): string[] {
  const { name, help, type } = family;
  const samples =
    family.type === "histogram"
      ? family.distributions
          .toSorted(compareByLabels)
          .flatMap((series) => renderDistribution(name, series))
      : family.samples
          .toSorted(compareByLabels)
          .map(({ labels, value }) => `${name}${formatLabels(labels)} ${formatGoFloat(value)}`);
  if (samples.length === 0) return [];
  return [`# HELP ${name} ${escapeHelp(help)}`, `# TYPE ${name} ${type}`, ...samples];
}

function renderDistribution(name: string, distribution: Distribution): string[] {
  const { labels, bounds, counts, sum } = distribution;
  let cumulative = 0;
  const buckets = counts.map((count, index) => {
    cumulative += count;
    const bound = formatGoFloat(bounds[index] ?? Number.POSITIVE_INFINITY);
    return `${name}_bucket${formatLabels(labels, `le="${bound}"`)} ${formatGoFloat(cumulative)}`;
  });
  return [
    ...buckets,
    `${name}_sum${formatLabels(labels)} ${formatGoFloat(sum)}`,
    `${name}_count${formatLabels(labels)} ${formatGoFloat(cumulative)}`,
  ];
}

function formatLabels(labels: Labels, extraPair?: string): string {
  const pairs = sortLabels(labels).map(([name, value]) => `${name}="${escapeValue(value)}"`);
  if (extraPair !== undefined) pairs.push(extraPair);
  return pairs.length === 0 ? "" : `{${pairs.join(",")}}`;
}

function sortLabels(labels: Labels): [string, string][] {
  return Object.entries(labels).toSorted(([a], [b]) => (a < b ? -1 : 1));
}

/** Compares label values in the order of their names. */
function compareByLabels(a: { readonly labels: Labels }, b: { readonly labels: Labels }): number {
  const values = sortLabels(b.labels).map(([, value]) => value);
  for (const [index, [, value]] of sortLabels(a.labels).entries()) {
    const other = values[index] ?? "";
    if (value !== other) return value < other ? -1 : 1;
  }
  return 0;
}

function escapeHelp(text: string): string {
  return text.replaceAll("\\", "\\\\").replaceAll("\n", "\\n");
}

function escapeValue(text: string): string {
  return escapeHelp(text).replaceAll('"', '\\"');
}
