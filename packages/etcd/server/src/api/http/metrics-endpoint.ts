import { gzipSync } from "node:zlib";
import {
  type MetricFamily,
  metricsContentType,
  renderMetrics,
  singleMetric,
} from "@leaderlab/golang";
import { type HttpHandler, send } from "./exchange.ts";

/** Serves /metrics for any HTTP method, in the text format only. Mirrors: promhttp.Handler. */
export function metricsEndpoint(families: () => readonly MetricFamily[]): HttpHandler {
  let scrapes = 0;
  return (exchange) => {
    const text = renderMetrics([...families(), ...scrapeFamilies(scrapes)]);
    scrapes += 1;
    const type = { "Content-Type": metricsContentType };
    if (!/\bgzip\b/.test(String(exchange.request.headers["accept-encoding"] ?? ""))) {
      send(exchange, 200, type, text);
    } else {
      send(exchange, 200, { ...type, "Content-Encoding": "gzip" }, gzipSync(text));
    }
  };
}

function scrapeFamilies(scrapes: number): readonly MetricFamily[] {
  const total = (code: string, value: number) => ({ labels: { code }, value });
  return [
    singleMetric(
      "gauge",
      "promhttp_metric_handler_requests_in_flight",
      "Scrapes currently being served.",
      1,
    ),
    {
      type: "counter",
      name: "promhttp_metric_handler_requests_total",
      help: "Total scrapes, by HTTP status code.",
      samples: [total("200", scrapes), total("500", 0), total("503", 0)],
    },
  ];
}
