import type { SourceText } from "@leaderlab/check-model";
import type { ProxyEngine } from "@leaderlab/check-proxies";
import { ProxyError } from "./proxy-error.ts";
import { rewriteForLab } from "./rewrite-for-lab.ts";
import { placeholderTargets } from "./run-assumptions.ts";

/** Returns why running a configuration would reach outside the lab or mislead, or undefined if it would not. */
export async function findOutsideAccess(engine: ProxyEngine, source: SourceText) {
  const { obstacle } = engine.forLab(source, placeholderTargets);
  if (obstacle !== undefined) return obstacle;
  const pattern = engine.outsideAccess;
  const findSetting = ({ text }: Pick<SourceText, "text">) =>
    text.split("\n").flatMap((line) => pattern?.exec(line)?.slice(1).find(Boolean) ?? [])[0];
  if (engine.findOutsideAccess === undefined && findSetting(source) === undefined) return undefined;
  // The setting may be in a site that the copy leaves out.
  const copy = await rewriteForLab(engine, source, placeholderTargets).catch((error: unknown) => {
    if (error instanceof ProxyError) return source;
    throw error;
  });
  // Without a copy, nothing is run.
  const found = copy === source ? undefined : engine.findOutsideAccess?.(source, copy.text);
  const setting = found ?? findSetting(copy)?.replace("{file.", "{file.*}");
  return (
    setting &&
    `\`${setting}\` would use a real address or file of yours; check a copy without that setting`
  );
}
