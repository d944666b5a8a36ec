import { formatList, type LinkDefect, type ResolvedLink } from "@leaderlab/check-model";
import { inflect, pluralize } from "@leaderlab/text";
import type { Reception } from "./arrivals.ts";
import type { Topology } from "./topology.ts";

const isSameFix = (a: LinkDefect, b: LinkDefect) =>
  a.advice === b.advice &&
  a.position?.file === b.position?.file &&
  a.position?.line === b.position?.line;

/** Resolves the `listen` link. Returns undefined if no connection in the files gets to a node. */
export function resolveListenLink(
  receptions: readonly Reception[],
  { nodes }: Topology,
): ResolvedLink | undefined {
  const atNodes = receptions.filter(({ isAtNode }) => isAtNode);
  const [first] = atNodes;
  if (first === undefined) return undefined;
  const count = [...nodes.keys()].reduce((sum, { replicas }) => sum + replicas, 0);
  const ports = new Set(
    atNodes.flatMap(({ arrival }) => (arrival.purpose === "traffic" ? (arrival.port ?? []) : [])),
  );
  const text = [
    pluralize(count, first.arrival.host.pod ? "pod" : "node"),
    ...(ports.size === 0 ? [] : [`${inflect(ports.size, "port")} ${formatList([...ports])}`]),
  ].join(", ");
  // Report each option that has to change once, even if several nodes or callers are affected.
  const defects = atNodes
    .flatMap(({ listenDefect }) => listenDefect ?? [])
    .filter((defect, index, all) => index === all.findIndex((other) => isSameFix(defect, other)));
  const position = defects[0]?.position ?? nodes.get(first.arrival.host)?.launch?.position;
  const link = { kind: "listen", text, ...(position && { position }) } as const;
  if (defects.length > 0) return { ...link, status: "broken", defects };
  const unknown = atNodes.flatMap(({ unknownOption }) => unknownOption ?? []);
  if (unknown.length === 0) return { ...link, status: "sound" };
  return { ...link, status: "unknown", advice: `Set ${formatList(unknown)} in the checked files.` };
}
