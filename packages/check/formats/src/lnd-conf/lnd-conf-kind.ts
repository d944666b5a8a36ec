import {
  type Deployment,
  type FileKind,
  hasLine,
  type SourceText,
  toMountedFile,
} from "@leaderlab/check-model";
import { readConf } from "./read-conf.ts";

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
    const anchor = findAnchorOffset(file.text.text);
    // Flags may add to the file, so it need not be valid by itself.
    const launch = {
      position: file.text.position([anchor, anchor]),
      isPartial: true,
      processes: () => ({ main }),
    };
    const nodes = [{ subject: "lnd.conf", entries, isFile: true, launch }];
    return { containers: [], nodes, notices: [] };
  },
};

const contentLine = /^[ \t]*[^\s;#].*/gm;
/** Matches the options at which a broken link can be reported. */
const routeOption =
  /^\s*(?:cluster\.|db\.|tls|wallet-unlock|noseedbackup|bitcoin\.(?:\w+net\d?|regtest)\b)/;

/**
 * Returns the offset at which notices about the whole file are reported, usually a section heading.
 * It avoids route options, so that an ignore comment there does not silence their findings too.
 */
function findAnchorOffset(text: string): number {
  const lines = [...text.matchAll(contentLine)];
  const anchor = lines.find(([line]) => !routeOption.test(line)) ?? lines[0];
  return anchor?.index ?? 0;
}
