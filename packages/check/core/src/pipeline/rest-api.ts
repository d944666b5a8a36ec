import { detectFileKind, mayConcernLnd } from "@leaderlab/check-formats";
import { resolveDeployment } from "@leaderlab/check-launch";
import {
  type DeclaredNode,
  findRestApi,
  hasLine,
  type LintSettings,
  type RestApi,
  type SourceText,
  tryParse,
} from "@leaderlab/check-model";
import { proxyFormats } from "@leaderlab/check-proxies";
import { isExample } from "./hosts/host-files.ts";

/** Matches the option outside of a comment, unless it is turned off. */
const noRestTls = /^\s*(?![#;\s]).*no[-_]rest[-_]tls(?!\s*[=:]\s*"?(?:false|0))/i;
const nodeKinds = /^(?:lnd\.conf|systemd|compose|kubernetes)$/;

/**
 * Returns how the nodes in these files serve their REST API, for the proxy configurations
 * among them. Returns undefined if the files do not show whether it speaks TLS, or if the nodes differ.
 */
export async function readRestApi(
  sources: readonly SourceText[],
  getSettings: (source: SourceText) => LintSettings,
): Promise<RestApi | undefined> {
  if (sources.length < 2) return undefined;
  const files = sources.flatMap((source) => {
    const kind = mayConcernLnd(source) ? tryParse(() => detectFileKind(source)) : undefined;
    return kind === undefined ? [] : [{ source, kind }];
  });
  if (!files.some(({ kind }) => kind.name in proxyFormats)) return undefined;
  const others = files.filter(
    ({ source, kind }) => !(kind.name in proxyFormats || isExample(source)),
  );
  const nodes: DeclaredNode[] = [];
  for (const { source, kind } of others.filter((file) => nodeKinds.test(file.kind.name))) {
    const settings = getSettings(source);
    const deployment = tryParse(() => kind.read(source, settings));
    if (deployment) nodes.push(...((await resolveDeployment(deployment, settings)).nodes ?? []));
  }
  const api = findRestApi(nodes);
  // A script or a variable that was not followed may still pass the option to lnd.
  const isDoubtful = api?.hasTls && others.some(({ source }) => hasLine(source.text, noRestTls));
  return isDoubtful ? undefined : api;
}
