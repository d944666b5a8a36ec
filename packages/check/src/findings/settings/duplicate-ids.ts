import { readConf } from "../../formats/manifests/lnd-conf/read-conf.ts";
import type { SourceText } from "../../model/files/source-text.ts";
import type { Finding } from "../../model/finding.ts";
import { sameIdFindings } from "./lint-settings.ts";

/** Returns a finding for each lnd.conf that has the same `cluster.id` as an earlier one. */
export function duplicateIds(sources: readonly SourceText[]): readonly Finding[] {
  const nodes = sources.map((source) => ({ subject: source.file, entries: readConf(source) }));
  return sameIdFindings(nodes, ({ subject }) => subject).map((finding) => {
    return { ...finding, subject: "lnd.conf" };
  });
}
