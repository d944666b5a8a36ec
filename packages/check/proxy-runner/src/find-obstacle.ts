import type { SourceText } from "@leaderlab/check-model";
import type { ProxyEngine } from "@leaderlab/check-proxies";
import { ProxyError } from "./proxy-error.ts";
import { rewriteForLab } from "./rewrite-for-lab.ts";
import { placeholderTargets } from "./run-assumptions.ts";

/** Returns why a configuration must not be run and what to do, or undefined if it may be run. */
export async function findObstacle(engine: ProxyEngine, source: SourceText) {
  return engine.findObstacle(source, async () => {
    try {
      return (await rewriteForLab(engine, source, placeholderTargets)).text;
    } catch (error) {
      if (error instanceof ProxyError) return undefined;
      throw error;
    }
  });
}
