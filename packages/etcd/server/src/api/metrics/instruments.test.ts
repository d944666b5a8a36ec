import assert from "node:assert/strict";
import { test } from "node:test";
import { type MetricFamily, renderMetrics, singleMetric } from "@leaderlab/golang";
import { kv } from "@leaderlab/proto/etcd";
import type { Call } from "@leaderlab/rpc";
import { GrpcMetrics } from "./grpc-metrics.ts";
import { exponentialBounds, Histogram, LabelledCounter, LabelledHistogram } from "./instruments.ts";

const lines = (...families: MetricFamily[]) => renderMetrics(families).trimEnd().split("\n");

test("families are sorted by name, numbers are written as in Go", () => {
  assert.deepEqual(
    lines(
      singleMetric("gauge", "b_bytes", "Bytes.", 2 ** 31),
      singleMetric("counter", "a_total", "Things.", 7),
      singleMetric("gauge", "c", "Unknown here.", undefined),
    ),
    [
      "# HELP a_total Things.",
      "# TYPE a_total counter",
      "a_total 7",
      "# HELP b_bytes Bytes.",
      "# TYPE b_bytes gauge",
      "b_bytes 2.147483648e+09",
    ],
  );
});

test("labels are sorted by name, samples by their values, and both are escaped", () => {
  const calls = new LabelledCounter();
  calls.add({ method: "Put", code: "OK" }, 2);
  calls.add({ code: 'a "quoted"\n\\', method: "Put" });
  calls.add({ code: "OK", method: "Get" });
  calls.add({ code: "OK", method: "Put" });
  assert.deepEqual(
    lines({ type: "counter", name: "calls", help: "One\nline", samples: calls.samples }).slice(2),
    [
      'calls{code="OK",method="Get"} 1',
      'calls{code="OK",method="Put"} 3',
      'calls{code="a \\"quoted\\"\\n\\\\",method="Put"} 1',
    ],
  );
});

test("a histogram's buckets include everything up to their bound", () => {
  const histogram = new Histogram(exponentialBounds(0.5, 2, 3));
  for (const value of [0.25, 0.5, 0.75, 2, 2.5]) histogram.observe(value);
  const distributions = [histogram.distribution()];
  assert.deepEqual(
    lines({ type: "histogram", name: "h", help: "Times.", distributions }).slice(2),
    [
      'h_bucket{le="0.5"} 2',
      'h_bucket{le="1"} 3',
      'h_bucket{le="2"} 4',
      'h_bucket{le="+Inf"} 5',
      "h_sum 6",
      "h_count 5",
    ],
  );
});

test("a histogram with labels has buckets for each set of them", () => {
  const histogram = new LabelledHistogram([1]);
  histogram.at({ op: "Put" })?.observe(1);
  histogram.at({ op: "Get" })?.observe(3);
  const { distributions } = histogram;
  assert.deepEqual(lines({ type: "histogram", name: "h", help: "", distributions }).slice(2), [
    'h_bucket{op="Get",le="1"} 0',
    'h_bucket{op="Get",le="+Inf"} 1',
    'h_sum{op="Get"} 3',
    'h_count{op="Get"} 1',
    'h_bucket{op="Put",le="1"} 1',
    'h_bucket{op="Put",le="+Inf"} 1',
    'h_sum{op="Put"} 1',
    'h_count{op="Put"} 1',
  ]);
});

test("an instrument keeps 10,000 sets of labels, and still counts those", () => {
  const [counter, histogram] = [new LabelledCounter(), new LabelledHistogram([1])];
  for (let count = 0; count <= 10_000; count += 1) {
    counter.add({ n: String(count) });
    histogram.at({ n: String(count) });
  }
  counter.add({ n: "0" });
  assert.deepEqual([counter.samples.length, counter.samples[0]?.value], [10_000, 2]);
  assert.deepEqual(
    [histogram.distributions.length, histogram.distributions[0]?.counts],
    [10_000, [0, 0]],
  );
});

test("100 client versions are counted by name, and further ones as unknown", () => {
  const metrics = new GrpcMetrics();
  for (const version of [...Array(102).keys(), 0]) {
    metrics.interceptor({
      method: kv.methods.Put,
      metadata: () => [`v${version}`],
    } as unknown as Call);
  }
  const counts = lines(...metrics.families()).flatMap(
    (line) => /client_api_version="(\w+)".* (\d+)/.exec(line)?.slice(1).join() ?? [],
  );
  assert.deepEqual(
    [counts.length, counts.filter((count) => !count.endsWith(",1"))],
    [101, ["unknown,2", "v0,2"]],
  );
});
