import { metricsContentType } from "@leaderlab/golang";
import { ref } from "../schemas/schemas.ts";
import { route } from "./route.ts";

/** The standard endpoints of a service. */
export const serviceRoutes = [
  route("GET /health", {
    summary: "A health check.",
    reply: ref("Health"),
    handle: () => ({ status: "ok" }),
  }),
  route("GET /metrics", {
    summary: "The cluster in the text format of Prometheus.",
    replyType: "text/plain",
    handle: ({ renderMetrics, response }) =>
      response.setHeader("Content-Type", metricsContentType).end(renderMetrics()),
  }),
  route("GET /openapi.json", {
    summary: "The OpenAPI document.",
    reply: { type: "object" },
    handle: ({ describeApi }) => describeApi(),
  }),
];
