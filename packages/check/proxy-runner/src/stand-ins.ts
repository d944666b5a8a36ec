import { mkdirSync, readFileSync } from "node:fs";
import type { ConfigArgument, RewriteTargets, StandIn } from "@leaderlab/check-proxies";
import { writeText } from "./proxy-lab.ts";

const certificateKeyword = /cert|crt|\bca-|^tls_/;
const folderKeyword = /(?:path|root|alias|base|dir)$/;
/** The keywords after which a relative path or a variable names a file too. */
const fileKeyword = /file\b|\s-f$|^(?:map|root|alias)$/;

function isFile({ text, keyword }: ConfigArgument): boolean {
  if (/^\/|(?:^|\/)\.\.(?:\/|$)/.test(text)) return true;
  const takesFile = certificateKeyword.test(keyword) || fileKeyword.test(keyword);
  return takesFile && /[./$]/.test(text);
}

function chooseKind({ keyword }: ConfigArgument): StandIn["kind"] {
  if (folderKeyword.test(keyword)) return "folder";
  return certificateKeyword.test(keyword) ? "certificate" : "empty";
}

/**
 * Returns the edits that mark every path among a configuration's arguments for a stand-in. No directive
 * has to be known for that, so not even an unknown one can make the proxy open a file of this machine.
 */
export function planStandIns(args: readonly ConfigArgument[]) {
  return args.filter(isFile).map((argument, index) => {
    // The marker keeps the path's words, which may be what shows that a backend is lnd.
    const marker = `/@${index + 1}@${argument.text.replace(/\W+/g, "-")}@`;
    return { from: argument.from, to: argument.to, text: marker, kind: chooseKind(argument) };
  });
}

/** Replaces the markers from `planStandIns` with paths in `folder`, and lists those that are still in use. */
export function placeStandIns(
  text: string,
  planned: ReturnType<typeof planStandIns>,
  folder: string,
) {
  const standIns: StandIn[] = [];
  let result = text;
  for (const { text: marker, kind } of planned) {
    if (!result.includes(marker)) continue;
    const path = `${folder}/stand-in-${standIns.length + 1}`;
    standIns.push({ path, kind });
    result = result.replaceAll(marker, () => path);
  }
  return { text: result, standIns };
}

/** Creates the stand-ins. One PEM file serves as a certificate, as its key, and as the nodes' CA. */
export function createStandIns(
  standIns: readonly StandIn[],
  { certificate, nodeCertificates }: RewriteTargets,
): void {
  const pem = [certificate.both, nodeCertificates].map((path) => readFileSync(path, "utf8"));
  for (const { path, kind } of standIns) {
    if (kind === "folder") mkdirSync(path, { recursive: true });
    else writeText(path, kind === "certificate" ? pem.join("") : "");
  }
}
