import type { ScriptTarget } from "./machine.ts";

/** Matches the path of one of lnd's files, and captures its directory. */
const lndFilePattern = /((?:\/[\w.-]+)+)\/(?:tls\.cert|data\/chain\/|[\w-]+\.macaroon)/g;
/** Matches files that a script reads as input, which are usually passwords. */
const inputFilePattern = /(?:<\s*|\bcat\s+)((?:\/[\w.-]+)+)/g;
const placeholderPassword = "hello\n";
const defaultLndDir = "/root/.lnd";
/** lnd's directory in common images. Each is created if a script contains the text beside it. */
const imageFolders = new Map([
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
  const mentionedFolders = [...text.matchAll(lndFilePattern)].map(([, folder = ""]) => folder);
  const matchedImageFolders = [...imageFolders].filter(([, marker]) => text.includes(marker));
  const folders = new Set([
    defaultLndDir,
    ...matchedImageFolders.map(([folder]) => folder),
    ...mentionedFolders,
  ]);
  const contents: { [path: string]: Uint8Array | string } = {};
  for (const [, path = ""] of text.matchAll(inputFilePattern)) contents[path] = placeholderPassword;
  for (const [path, content] of files) {
    contents[path] = content;
    const [, relativePath = "", name = ""] = /\/\.lnd\/(.*?([^/]+))$/.exec(path) ?? [];
    if (name === "") continue;
    for (const folder of folders) {
      contents[`${folder}/${relativePath}`] = content;
      if (mentionedFolders.includes(folder)) contents[`${folder}/${name}`] = content;
    }
  }
  return contents;
}
