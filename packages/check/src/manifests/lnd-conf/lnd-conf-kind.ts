import type { Deployment } from "../../deployment/deployment.ts";
import type { FileKind } from "../../files/file-kind.ts";
import { hasLine } from "../../files/has-line.ts";
import type { SourceText } from "../../files/source-text.ts";
import type { Finding } from "../../findings/finding.ts";
import { sameIdFindings } from "./judge-settings.ts";
import { readConf } from "./read-conf.ts";

/** lnd's own configuration: whether its timings fit together, and whether its id is unique. */
export const lndConfKind: FileKind = {
  name: "lnd.conf",
  recognises: ({ text }) =>
    hasLine(
      text,
      /^\s*(cluster\.[\w-]+|healthcheck\.leader\.\w+|bitcoin\.(mainnet|node|active))\s*=/,
    ),
  read(source: SourceText): Deployment {
    const entries = readConf(source);
    const nodes = [{ subject: "lnd.conf", entries, isFile: true }];
    return { containers: [], nodes, notices: [] };
  },
};

/** Several files whose nodes would have the same id: a finding in each of them except the first. */
export function duplicateIds(sources: readonly SourceText[]): readonly Finding[] {
  const nodes = sources.map((source) => ({ subject: source.file, entries: readConf(source) }));
  return sameIdFindings(nodes, ({ subject }) => subject).map((finding) => {
    return { ...finding, subject: "lnd.conf" };
  });
}
