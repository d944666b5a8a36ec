import { createCase } from "../../testing/advice/route-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";
import { wiredCompose, wiredManifest } from "../../testing/wired-clusters.ts";

testAdvice("ROUTE004", [
  createCase(wiredManifest, ["backend=postgres", "backend=bolt"], "db.backend=postgres"),
  createCase(wiredCompose, ["namespace=lnd", "namespace=lnd1"], "the same db.etcd.namespace"),
]);
