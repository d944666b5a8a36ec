import { createCase } from "../../testing/advice/route-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";
import { soundCompose, soundManifest } from "../../testing/sound-clusters.ts";

testAdvice("ROUTE004", [
  createCase(soundManifest, ["backend=postgres", "backend=bolt"], "db.backend=postgres"),
  createCase(soundCompose, ["namespace=lnd", "namespace=lnd1"], "the same db.etcd.namespace"),
]);
