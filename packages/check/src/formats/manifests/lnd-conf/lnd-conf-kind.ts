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
    const head = findHead(file.text.text);
    // Flags may add to the file, so it need not be valid by itself.
    const launch = {
      position: file.text.position([head, head]),
      isPartial: true,
      processes: () => ({ main }),
    };
    const nodes = [{ subject: "lnd.conf", entries, isFile: true, launch }];
    return { containers: [], nodes, notices: [] };
  },
};

/** Matches a line that is neither blank nor a comment. */
const contentLine = /^[ \t]*[^\s;#].*/gm;
/** Matches the options on whose lines a broken link of the route is reported. */
const routeOption =
  /^\s*(?:cluster\.|db\.|tls|wallet-unlock|noseedbackup|bitcoin\.(?:\w+net\d?|regtest)\b)/;

/**
 * Returns the offset of the line that stands for the whole file, usually a section's heading. A
 * comment that vouches for a link goes above it, and would also silence a mistake on that line.
 */
function findHead(text: string): number {
  const lines = [...text.matchAll(contentLine)];
  const head = lines.find(([line]) => !routeOption.test(line)) ?? lines[0];
  return head?.index ?? 0;
}
