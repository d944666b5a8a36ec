import { createRealClock } from "@leaderlab/clock/real";

/** A metric family, without its sample values. */
export interface PageFamily {
  readonly name: string;
  readonly type: string;
  /** The sorted label names, excluding `le`. */
  readonly labels: readonly string[];
  /** A histogram's bucket bounds, as printed. */
  readonly bounds: readonly string[];
}

/** A parsed page in the Prometheus text format. The constructor throws on a malformed line. */
export class MetricsPage {
  readonly families: readonly PageFamily[];
  /** Sample values, keyed by name and labels as printed. */
  readonly samples: ReadonlyMap<string, number>;

  constructor(text: string) {
    const families: { name: string; type: string; labels: Set<string>; bounds: Set<string> }[] = [];
    const samples = new Map<string, number>();
    for (const line of text.split("\n")) {
      if (line === "" || line.startsWith("# HELP ")) continue;
      const type = /^# TYPE (\S+) (counter|gauge|histogram|summary)$/.exec(line);
      if (type !== null) {
        const [, name = "", kind = ""] = type;
        families.push({ name, type: kind, labels: new Set(), bounds: new Set() });
        continue;
      }
      const [, key, name = "", labels = "", value] =
        /^((\w+)(?:\{(.*)\})?) ([-+.\w]+)$/.exec(line) ?? [];
      const family = families.at(-1);
      if (key === undefined || family === undefined || !name.startsWith(family.name)) {
        throw new Error(`not a line of metrics in its place: ${line}`);
      }
      samples.set(key, Number(value === "+Inf" ? "Infinity" : value));
      for (const [, label = "", text = ""] of labels.matchAll(/(\w+)="((?:[^"\\]|\\.)*)"/g)) {
        if (label === "le") family.bounds.add(text);
        else if (label !== "quantile") family.labels.add(label);
      }
    }
    this.samples = samples;
    this.families = families.map(({ name, type, labels, bounds }) => ({
      name,
      type,
      labels: [...labels].toSorted(),
      bounds: [...bounds],
    }));
  }

  /** Returns each sample's change since an earlier scrape. Unchanged samples are omitted. */
  since(before: MetricsPage): Record<string, number> {
    const grown = [...this.samples]
      .map(([key, value]) => [key, value - (before.samples.get(key) ?? 0)] as const)
      .filter(([, difference]) => difference !== 0);
    return Object.fromEntries(grown);
  }
}

/** Scrapes a server's /metrics endpoint. */
export async function fetchMetrics(baseUrl: string): Promise<MetricsPage> {
  const response = await fetch(`${baseUrl}/metrics`);
  return new MetricsPage(await response.text());
}

const clock = createRealClock();

/**
 * Scrapes until `check` accepts the growth since `before`, for at most 10 s. etcd updates many
 * metrics on other goroutines after it has responded, so one scrape can come too early.
 */
export async function awaitGrowth(
  baseUrl: string,
  before: MetricsPage,
  check: (growth: Record<string, number>) => void,
): Promise<void> {
  const deadlineMs = clock.now() + 10_000;
  for (;;) {
    const growth = (await fetchMetrics(baseUrl)).since(before);
    try {
      return check(growth);
    } catch (error) {
      if (clock.now() > deadlineMs) throw error;
    }
  }
}
