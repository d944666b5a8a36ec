import { formatPermission, type Permission } from "../permissions/permission.ts";
import { parseMacaroon } from "./macaroon.ts";
import { macaroonFiles } from "./macaroon-files.ts";
import { decodeMacaroonId } from "./macaroon-id.ts";
import { verifySignature } from "./signature.ts";

/**
 * Whether `content` is what a node with this root key writes to the file `name`, such as
 * `admin.macaroon`. A macaroon with caveats or with other permissions was baked by a user.
 */
export function isDefaultMacaroon(name: string, content: Buffer, rootKey: Buffer): boolean {
  const file = Object.values(macaroonFiles).find((candidate) => candidate.name === name);
  const format = (list: readonly Permission[]) => list.map(formatPermission).toSorted().join();
  try {
    const macaroon = parseMacaroon(content);
    const caveats = verifySignature(macaroon, rootKey);
    const { permissions } = decodeMacaroonId(macaroon.id);
    return caveats.length === 0 && format(permissions) === format(file?.permissions ?? []);
  } catch {
    return false;
  }
}

/** Whether these bytes are a complete macaroon. */
export function isMacaroon(content: Buffer): boolean {
  try {
    parseMacaroon(content);
    return true;
  } catch {
    return false;
  }
}
