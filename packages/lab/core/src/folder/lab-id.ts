/**
 * A port does not identify a lab, because the next lab takes it over. So `.env` also has a URL with
 * the lab's ID in its path, which every other lab refuses.
 */
import { createHash } from "node:crypto";
import { realpathSync } from "node:fs";

/** The ID is one segment, so a relative URL still finds its route if the trailing slash was stripped. */
const idPath = /(?<=^|^https?:\/\/[^/]+)\/lab-([0-9a-f]{12})(?=[/?]|$)/i;

/** Returns the ID of the lab in `dir`. It survives `--fresh`, and a copy of the folder has another. */
export function getLabId(dir: string): string {
  return createHash("sha256").update(realpathSync(dir)).digest("hex").slice(0, 12);
}

/** Returns the URL at which only the lab with this ID answers. `apiUrl` ends with a slash. */
export function addLabId(apiUrl: string, id: string | undefined): string {
  return id === undefined ? apiUrl : `${apiUrl}lab-${id}/`;
}

/** Takes the lab's ID, if there is one, out of a URL or a request's path. */
export function splitLabId(url: string): { readonly id: string | undefined; readonly url: string } {
  return { id: idPath.exec(url)?.[1], url: url.replace(idPath, "") };
}
