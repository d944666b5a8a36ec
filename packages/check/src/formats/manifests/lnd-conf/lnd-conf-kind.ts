import type { Deployment } from "../../../model/deployment/deployment.ts";
import { toMountedFile } from "../../../model/deployment/launch.ts";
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
    const file = toMountedFile(source);
    const env = new Map<string, string>();
    const main = { argv: ["lnd"], env, volumes: [], paths: [], readFile: () => file };
    const firstLine = Math.max(0, file.text.text.search(/^[ \t]*[^\s;#]/m));
    // Flags may add to the file, so it need not be valid by itself.
    const launch = {
      position: file.text.position([firstLine, firstLine]),
      isPartial: true,
      processes: () => ({ main }),
    };
    const nodes = [{ subject: "lnd.conf", entries, isFile: true, launch }];
    return { containers: [], nodes, notices: [] };
  },
};
