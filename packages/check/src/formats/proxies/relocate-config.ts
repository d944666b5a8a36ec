import type { Fix, ProxiedPool } from "../../model/deployment/proxied-pool.ts";
import { SourcePositions } from "../../model/files/source-positions.ts";
import type { SourceText } from "../../model/files/source-text.ts";
import type { Position } from "../../model/finding.ts";
import type { ScriptText } from "../../model/scripts/script-text.ts";
import type { ProxyConfig } from "./proxy-format.ts";

/** Translates the positions and edits of a parsed configuration to the file that holds its text, such as a ConfigMap. */
export function relocateConfig(
  { pools, listeners, included = [], notices = [] }: ProxyConfig,
  inner: SourceText,
  text: ScriptText,
): ProxyConfig {
  const positions = new SourcePositions(inner);
  const locate = (position: Position) => text.position(positions.offsetsOf(position));
  const relocate = <Part extends { readonly position?: Position }>(part: Part): Part =>
    part.position === undefined ? part : { ...part, position: locate(part.position) };
  const relocateFix = ({ edits = [], ...fix }: Fix): Fix => {
    const outer = edits.flatMap(
      (edit) => text.edit(positions.offsetsOf(edit.position), edit.text) ?? [],
    );
    return outer.length === edits.length ? { ...fix, edits: outer } : fix;
  };
  const relocatePool = (pool: ProxiedPool): ProxiedPool => {
    const { check, leak, transportPosition, detectPosition } = pool;
    return {
      ...relocate(pool),
      servers: pool.servers.map(relocate),
      check: relocate(
        check.kind === "http"
          ? { ...check, requestPosition: locate(check.requestPosition) }
          : check,
      ),
      idleLimits: pool.idleLimits.map(({ edit: _edit, ...limit }) => relocate(limit)),
      unevaluated: (pool.unevaluated ?? []).map(relocate),
      ...(leak && { leak: relocate(leak) }),
      ...(transportPosition && { transportPosition: locate(transportPosition) }),
      ...(detectPosition && { detectPosition: locate(detectPosition) }),
      fixes: Object.fromEntries(
        Object.entries(pool.fixes).map(([rule, fix]) => [rule, relocateFix(fix)]),
      ),
    };
  };
  return {
    pools: pools.map(relocatePool),
    listeners: listeners?.map(relocate),
    included: included.map(locate),
    notices: notices.map(relocate),
  };
}
