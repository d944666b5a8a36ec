import { GoValueError, parseGoHex } from "@leaderlab/golang";
import { LndError } from "../errors/index.ts";
import { type CaveatFacts, checkCaveat } from "./check-caveat.ts";
import { parseMacaroon } from "./macaroon.ts";
import { decodeMacaroonId } from "./macaroon-id.ts";
import { permissionsOf } from "./method-permissions.ts";
import { formatPermission, type Permission } from "./permission.ts";
import { verifySignature } from "./signature.ts";

/** A call that needs authorization. */
export interface MacaroonCall extends CaveatFacts {
  /** The method's full path, such as `/lnrpc.Lightning/GetInfo`. */
  readonly path: string;
  /** Every value of the metadata key `macaroon`: hexadecimal digits. */
  readonly macaroons: readonly string[];
}

/** Finds a root key by its id; undefined if it does not exist. */
export type FindRootKey = (id: string) => Promise<Buffer | undefined> | Buffer | undefined;

/**
 * Allows a call whose only macaroon is signed with a known root key, has valid caveats and permits everything that the
 * method requires, or the method itself (`uri:/lnrpc.Lightning/GetInfo`). Rejects with LndError otherwise.
 *
 * Mirrors: lnd rpcperms checkMacaroon, macaroons.Service.ValidateMacaroon; macaroon-bakery AuthChecker.Allow.
 */
export async function authorizeCall(call: MacaroonCall, findRootKey: FindRootKey): Promise<void> {
  const needed = permissionsOf(call.path);
  if (needed === undefined) throw new LndError("unservedMethod", call.path);
  const [hex, ...more] = call.macaroons;
  if (hex === undefined || more.length > 0) {
    throw new LndError("expectedOneMacaroon", call.macaroons.length);
  }
  const wanted = { ...call, permissions: needed };
  await authorizeMacaroon(readHex(hex), wanted, findRootKey);
}

/** The permissions that a macaroon must have. */
export interface WantedPermissions extends CaveatFacts {
  readonly permissions: readonly Permission[];
  /** The method's full path; may be empty. */
  readonly path: string;
}

/** The same for a macaroon as bytes and any permissions. Rejects with LndError. */
export async function authorizeMacaroon(
  bytes: Buffer,
  wanted: WantedPermissions,
  findRootKey: FindRootKey,
): Promise<void> {
  const macaroon = parseMacaroon(bytes);
  // Without required permissions nothing more is checked.
  if (wanted.permissions.length === 0) return;
  const id = decodeMacaroonId(macaroon.id);
  const rootKeyId = id.rootKeyId.toString();
  const rootKey = await findRootKey(rootKeyId);
  if (rootKey === undefined) throw new LndError("unknownRootKey", rootKeyId);
  const conditions = verifySignature(macaroon, rootKey);
  for (const condition of conditions) checkCaveat(condition, wanted);
  const granted = new Set(id.permissions.map(formatPermission));
  const isGranted = (permission: Permission) => granted.has(formatPermission(permission));
  if (wanted.permissions.every(isGranted)) return;
  if (isGranted({ entity: "uri", action: wanted.path })) return;
  throw new LndError("permissionDenied");
}

function readHex(text: string): Buffer {
  try {
    return parseGoHex(text);
  } catch (error) {
    throw error instanceof GoValueError ? new LndError("refusedValue", error.message) : error;
  }
}
