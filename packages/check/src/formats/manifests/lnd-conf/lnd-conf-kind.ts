import type { Deployment } from "../../../model/deployment/deployment.ts";
import type { FileKind } from "../../../model/file-kind.ts";
import { hasLine } from "../../../model/files/has-line.ts";
import type { SourceText } from "../../../model/files/source-text.ts";
import { readConf } from "./read-conf.ts";

/** Reads lnd's configuration file. */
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
