import { readHex } from "../encoding/read-hex.ts";
import { LndError } from "../errors/index.ts";
import { type CaveatContext, checkCaveat } from "./check-caveat.ts";
import { parseMacaroon } from "./macaroon.ts";
import { decodeMacaroonId } from "./macaroon-id.ts";
import { getRequiredPermissions } from "./method-permissions.ts";
import { formatPermission, type Permission } from "./permission.ts";
import { verifySignature } from "./signature.ts";

/** A call that needs authorization. */
export interface MacaroonCall extends CaveatContext {
  /** The method's full path, such as `/lnrpc.Lightning/GetInfo`. */
  readonly path: string;
  /** All values of the `macaroon` metadata key, in hex. */
  readonly macaroons: readonly string[];
}

/** Looks up a root key by id. Returns undefined if it does not exist. */
export type FindRootKey = (id: string) => Promise<Buffer | undefined> | Buffer | undefined;

/**
 * Authorizes a call, or rejects with an `LndError`. The call must have exactly one macaroon, signed
 * with a known root key. Its caveats must hold, and it must grant either all of the method's
 * permissions or the method itself (`uri:/lnrpc.Lightning/GetInfo`).
 *
 * Mirrors: lnd rpcperms checkMacaroon, macaroons.Service.ValidateMacaroon; macaroon-bakery
 * AuthChecker.Allow.
 */
export async function authorizeCall(call: MacaroonCall, findRootKey: FindRootKey): Promise<void> {
  const methodPermissions = getRequiredPermissions(call.path);
  if (methodPermissions === undefined) throw new LndError("unservedMethod", call.path);
  const [hex, ...extra] = call.macaroons;
  if (hex === undefined || extra.length > 0) {
    throw new LndError("expectedOneMacaroon", call.macaroons.length);
  }
  const required = { ...call, permissions: methodPermissions };
  await authorizeMacaroon(readHex(hex), required, findRootKey);
}

/** The permissions that a macaroon must have. */
export interface RequiredPermissions extends CaveatContext {
  readonly permissions: readonly Permission[];
  /** The method's full path; may be empty. */
  readonly path: string;
}

/**
 * Checks that a serialized macaroon grants the given permissions, or rejects with an `LndError`.
 */
export async function authorizeMacaroon(
  bytes: Buffer,
  required: RequiredPermissions,
  findRootKey: FindRootKey,
): Promise<void> {
  const macaroon = parseMacaroon(bytes);
  // If no permission is required, lnd checks nothing else.
  if (required.permissions.length === 0) return;
  const id = decodeMacaroonId(macaroon.id);
  const rootKeyId = id.rootKeyId.toString();
  const rootKey = await findRootKey(rootKeyId);
  if (rootKey === undefined) throw new LndError("unknownRootKey", rootKeyId);
  const conditions = verifySignature(macaroon, rootKey);
  for (const condition of conditions) checkCaveat(condition, required);
  const granted = new Set(id.permissions.map(formatPermission));
  const isGranted = (permission: Permission) => granted.has(formatPermission(permission));
  if (required.permissions.every(isGranted)) return;
  if (isGranted({ entity: "uri", action: required.path })) return;
  throw new LndError("permissionDenied");
}
