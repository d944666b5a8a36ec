import type { Distribution, Labels, Sample } from "@leaderlab/golang";

/**
 * Caps the number of label sets per instrument. Observations with further label sets are dropped.
 */
const maxLabelSets = 10_000;

/** A counter with one value per label set. */
export class LabelledCounter {
  readonly #samples = new Map<string, { readonly labels: Labels; value: number }>();

  /** Increments the counter for these labels. Adding 0 exports the series without changing it. */
  add(labels: Labels, amount = 1): void {
    const sample = this.#getSample(labels);
    if (sample !== undefined) sample.value += amount;
  }

  get samples(): readonly Sample[] {
    return [...this.#samples.values()];
  }

  #getSample(labels: Labels) {
    const key = toKey(labels);
    const existing = this.#samples.get(key);
    if (existing !== undefined || this.#samples.size >= maxLabelSets) return existing;
    const sample = { labels, value: 0 };
    this.#samples.set(key, sample);
    return sample;
  }
}

/** A histogram with fixed bucket bounds. */
export class Histogram {
  readonly #bounds: readonly number[];
  readonly #counts: number[];
  #sum = 0;

  constructor(bounds: readonly number[]) {
    this.#bounds = bounds;
    this.#counts = new Array(bounds.length + 1).fill(0);
  }

  observe(value: number): void {
    let bucket = 0;
    while (value > (this.#bounds[bucket] ?? Number.POSITIVE_INFINITY)) bucket += 1;
    this.#counts[bucket] = (this.#counts[bucket] ?? 0) + 1;
    this.#sum += value;
  }

  distribution(labels: Labels = {}): Distribution {
    return { labels, bounds: this.#bounds, counts: [...this.#counts], sum: this.#sum };
  }
}

/** A family of histograms, one per label set. */
export class LabelledHistogram {
  readonly #bounds: readonly number[];
  readonly #histograms = new Map<string, { readonly labels: Labels; histogram: Histogram }>();

  constructor(bounds: readonly number[]) {
    this.#bounds = bounds;
  }

  /** Returns the histogram for these labels, or undefined if the cardinality limit is reached. */
  at(labels: Labels): Histogram | undefined {
    const key = toKey(labels);
    const existing = this.#histograms.get(key);
    if (existing !== undefined) return existing.histogram;
    if (this.#histograms.size >= maxLabelSets) return undefined;
    const histogram = new Histogram(this.#bounds);
    this.#histograms.set(key, { labels, histogram });
    return histogram;
  }

  get distributions(): readonly Distribution[] {
    return [...this.#histograms.values()].map(({ labels, histogram }) =>
      histogram.distribution(labels),
    );
  }
}

/**
 * Returns `count` bucket bounds that start at `first` and grow by `factor`. Mirrors: prometheus
 * ExponentialBuckets.
 */
export function exponentialBounds(first: number, factor: number, count: number): readonly number[] {
  const bounds = [first];
  while (bounds.length < count) bounds.push((bounds.at(-1) ?? 0) * factor);
  return bounds;
}

function toKey(labels: Labels): string {
  return JSON.stringify(Object.entries(labels).toSorted());
}
