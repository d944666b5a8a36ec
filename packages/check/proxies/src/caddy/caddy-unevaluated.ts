import type { UnevaluatedDirective } from "@leaderlab/check-model";
import { toUnevaluated } from "../includes/unread-includes.ts";
import type { CaddySegment, CaddySite } from "./caddy-site.ts";
import type { Caddyfile } from "./read-caddyfile.ts";

/** Lists the directives that can change a `reverse_proxy`'s routing or health, but are not evaluated. */
export function findUnevaluated(
  site: CaddySite,
  { block = [] }: CaddySegment,
  file: Caddyfile,
): readonly UnevaluatedDirective[] {
  const locate = ({ name, from, to }: CaddySegment) => ({
    name: name.text,
    position: file.at(from, to),
  });
  // Only the inline form of `dynamic`, such as `dynamic a NAME PORT`, is parsed as an upstream.
  const isSkipped = ({ name, args }: CaddySegment) =>
    /^(?:health_upstream|dynamic_upstreams)$/.test(name.text) ||
    (name.text === "dynamic" && args.length < 2);
  return [
    ...block.filter(isSkipped).map(locate),
    ...(site.foreignImports ?? []).map((item) => toUnevaluated(item, file)),
  ];
}
