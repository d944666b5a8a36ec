import type { ScriptTarget } from "./machine.ts";

/** Matches the path of one of lnd's files, and captures its directory. */
const lndFilePattern = /((?:\/[\w.-]+)+)\/(?:tls\.cert|data\/chain\/|[\w-]+\.macaroon)/g;
/** Matches files that a script reads as input, which are usually passwords. */
const inputFilePattern = /(?:<\s*|\bcat\s+)((?:\/[\w.-]+)+)/g;
const secret = "hello\n";
const home = "/root/.lnd";
/** lnd directories of common images, each with the text that shows that a script may use it. */
const usualFolders = new Map([
  ["/home/lnd/.lnd", "/home/lnd"],
  ["/data/.lnd", "/data"],
  ["/lnd", "/lnd"],
  ["/.lnd", "/.lnd"],
]);

/**
 * Returns the files for a script's virtual machine. lnd's files appear in its default directory and
 * in every directory that `text` mentions, since an image may keep them anywhere.
 */
export function machineFiles(
  { files }: ScriptTarget,
  text: string,
): { [path: string]: Uint8Array | string } {
  const named = [...text.matchAll(lndFilePattern)].map(([, folder = ""]) => folder);
  const usual = [...usualFolders].filter(([, marker]) => text.includes(marker));
  const folders = new Set([home, ...usual.map(([folder]) => folder), ...named]);
  const found: { [path: string]: Uint8Array | string } = {};
  for (const [, path = ""] of text.matchAll(inputFilePattern)) found[path] = secret;
  for (const [path, content] of files) {
    found[path] = content;
    const [, inFolder = "", name = ""] = /\/\.lnd\/(.*?([^/]+))$/.exec(path) ?? [];
    if (name === "") continue;
    for (const folder of folders) {
      found[`${folder}/${inFolder}`] = content;
      if (named.includes(folder)) found[`${folder}/${name}`] = content;
    }
  }
  return found;
}
