import type { Cluster } from "@leaderlab/cluster";
import { metricsContentType } from "@leaderlab/golang";
import express, { type Router } from "express";
import { describeApi } from "../openapi/describe-api.ts";
import { collectMetrics } from "./cluster-metrics.ts";

/**
 * Standard service endpoints:
 *
 *     GET /health          200 while the server is running
 *     GET /metrics         the cluster in the text format of Prometheus
 *     GET /openapi.json    the OpenAPI document
 */
export function serviceRoutes(cluster: Cluster): Router {
  const router = express.Router();
  const renderMetrics = collectMetrics(cluster);
  router.get("/health", (_request, response) => {
    response.json({ status: "ok" });
  });
  router.get("/metrics", (_request, response) => {
    response.setHeader("Content-Type", metricsContentType);
    response.end(renderMetrics());
  });
  router.get("/openapi.json", (_request, response) => {
    response.json(describeApi());
  });
  return router;
}
