import { gunzipSync, gzipSync } from "node:zlib";

/** A tar archive consists of blocks of this many bytes. A header takes one block. */
const blockBytes = 512;
const cloneFields = ["scripts", "workspaces", "devDependencies", "overrides", "packageManager"];

/**
 * Returns an npm tarball whose package.json lacks the fields that only a clone needs. `npm pack` cannot
 * leave them out, and in a tarball, npm warns of the `prepare` script and Yarn 1 of the workspaces.
 * @param {Buffer} tarball
 */
export function trimManifest(tarball) {
  const archive = gunzipSync(tarball);
  const file = findFile(archive, "package/package.json");
  const manifest = JSON.parse(file.toString());
  for (const field of cloneFields) delete manifest[field];
  // The file is padded to its old length, so that its header stays valid.
  file.fill(" ").write(`${JSON.stringify(manifest, null, 2)}\n`);
  return gzipSync(archive);
}

/**
 * Returns the part of the archive that holds a file's contents.
 * @param {Buffer} archive
 * @param {string} path
 */
function findFile(archive, path) {
  for (let header = 0; archive[header];) {
    const start = header + blockBytes;
    const size = Number.parseInt(archive.toString("latin1", header + 124, header + 136), 8);
    const name = archive.toString("utf8", header, archive.indexOf(0, header));
    if (name === path) return archive.subarray(start, start + size);
    header = start + Math.ceil(size / blockBytes) * blockBytes;
  }
  throw new Error(`The tarball has no ${path}.`);
}
