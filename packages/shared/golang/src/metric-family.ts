/** Labels of a sample, by name. */
export type Labels = Readonly<Record<string, string>>;

/** One value of a counter or gauge. */
export interface Sample {
  readonly labels: Labels;
  readonly value: number;
}

/** One series of a histogram. */
export interface Distribution {
  readonly labels: Labels;
  /** The ascending upper bounds of the buckets, excluding the final +Inf. */
  readonly bounds: readonly number[];
  /** The non-cumulative count of each bucket, including the +Inf bucket. */
  readonly counts: readonly number[];
  readonly sum: number;
}

/** A metric and its samples. A family without samples is not rendered. */
export type MetricFamily = {
  readonly name: string;
  readonly help: string;
} & (
  | { readonly type: "counter" | "gauge"; readonly samples: readonly Sample[] }
  | { readonly type: "histogram"; readonly distributions: readonly Distribution[] }
);

/** Creates a family with one unlabelled sample, or with none if `value` is undefined. */
export function singleMetric(
  type: "counter" | "gauge",
  name: string,
  help: string,
  value: number | undefined,
): MetricFamily {
  return { type, name, help, samples: value === undefined ? [] : [{ labels: {}, value }] };
}
