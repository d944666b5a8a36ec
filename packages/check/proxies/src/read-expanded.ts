import {
  type ExpandedConfig,
  type Position,
  type ProxiedPool,
  type ProxyFix,
  type ProxySetting,
  SourceError,
  SourcePositions,
  type SourceText,
} from "@leaderlab/check-model";
import type { ProxyConfig, ProxyFormat } from "./common/proxy-format.ts";

/**
 * Parses a configuration, and translates its positions and edits to the files that contain its text,
 * such as an included file or a ConfigMap. Throws a SourceError.
 */
export function readExpanded(
  format: ProxyFormat,
  file: string,
  config: ExpandedConfig,
  others?: readonly SourceText[],
): ProxyConfig {
  if (config.error !== undefined) throw config.error;
  const { joined } = config;
  const source = { file, text: joined.text };
  const positions = new SourcePositions(source);
  try {
    return relocateConfig(format.read(source, others), positions, joined);
  } catch (error) {
    if (!(error instanceof SourceError) || error.position === undefined) throw error;
    throw new SourceError(error.message, joined.position(positions.offsetsOf(error.position)));
  }
}

const settingKeys = [
  "responseBuffer",
  "streamSizeLimit",
  "retry",
  "grpcInHttpMode",
  "failurePenalty",
  "macaroonRemoval",
  "webSocketRefusal",
] as const satisfies readonly (keyof ProxiedPool)[];

function relocateConfig(
  { pools, listeners, notices = [] }: ProxyConfig,
  positions: SourcePositions,
  text: ExpandedConfig["joined"],
): ProxyConfig {
  const locate = (position: Position) => text.position(positions.offsetsOf(position));
  const relocate = <Part extends { readonly position?: Position }>(part: Part): Part =>
    part.position === undefined ? part : { ...part, position: locate(part.position) };
  const relocateFix = ({ edits = [], ...fix }: ProxyFix): ProxyFix => {
    const relocated = edits.flatMap(
      (edit) => text.edit(positions.offsetsOf(edit.position), edit.text) ?? [],
    );
    // The edits of a fix belong together, so either all of them are offered or none.
    const isComplete = relocated.length === edits.length;
    return { ...fix, edits: isComplete ? relocated : [] };
  };
  const relocateSetting = <Setting extends Pick<Partial<ProxySetting>, "position" | "fix">>(
    setting: Setting,
  ): Setting => ({ ...relocate(setting), ...(setting.fix && { fix: relocateFix(setting.fix) }) });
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
      idleLimits: pool.idleLimits.map(({ edit: _edit, ...limit }) => relocateSetting(limit)),
      ...Object.fromEntries(
        settingKeys.flatMap((key) => (pool[key] ? [[key, relocateSetting(pool[key])]] : [])),
      ),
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
    notices: notices.map(relocate),
  };
}
