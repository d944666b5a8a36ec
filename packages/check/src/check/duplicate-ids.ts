import { findRepeatedIds } from "../facts/nodes/shared-ids.ts";
import { readConf } from "../formats/manifests/lnd-conf/read-conf.ts";
import type { SourceText } from "../model/files/source-text.ts";
import type { Finding } from "../model/finding.ts";
import { describeSharedId, sharedId } from "../rules/time/shared-id.ts";
import { toFinding } from "../rules/to-finding.ts";

/** Returns a finding for each lnd.conf that has the same `cluster.id` as an earlier one. */
export function duplicateIds(sources: readonly SourceText[]): readonly Finding[] {
  const nodes = sources.map((source) => ({ subject: source.file, entries: readConf(source) }));
  return findRepeatedIds(nodes).map((shared) =>
    toFinding({
      ...describeSharedId(shared, shared.node.subject),
      rule: sharedId,
      name: "lnd.conf",
    }),
  );
}
