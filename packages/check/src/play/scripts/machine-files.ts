import type { ScriptTarget } from "./machine.ts";

/** One of lnd's files with its folder, wherever an image keeps it. */
const ownFiles = /((?:\/[\w.-]+)+)\/(?:tls\.cert|data\/chain\/|[\w-]+\.macaroon)/g;
/** Files that a script reads without having written them: most often passwords. */
const inputFiles = /(?:<\s*|\bcat\s+)((?:\/[\w.-]+)+)/g;
const secret = "hello\n";
const home = "/root/.lnd";
/** Folders that images have lnd's files in, with what a script or its variables then contain. */
const usualFolders = new Map([
  ["/home/lnd/.lnd", "/home/lnd"],
  ["/data/.lnd", "/data"],
  ["/lnd", "/lnd"],
  ["/.lnd", "/.lnd"],
]);

/**
 * The files on a script's machine: those of lnd in its folder, and in each folder that `text`, the script with its
 * variables, names, since an image may have them anywhere.
 */
export function machineFiles(
  { files }: ScriptTarget,
  text: string,
): { [path: string]: Uint8Array | string } {
  const named = [...text.matchAll(ownFiles)].map(([, folder = ""]) => folder);
  const usual = [...usualFolders].filter(([, sign]) => text.includes(sign));
  const folders = new Set([home, ...usual.map(([folder]) => folder), ...named]);
  const found: { [path: string]: Uint8Array | string } = {};
  for (const [, path = ""] of text.matchAll(inputFiles)) found[path] = secret;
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
