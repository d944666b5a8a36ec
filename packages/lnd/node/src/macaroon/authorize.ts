import { isSameSecret } from "#crypto";
import { readHex } from "../encoding/read-hex.ts";
import { LndError } from "../errors/index.ts";
import { getRequiredPermissions } from "../permissions/method-permissions.ts";
import { formatPermission, type Permission } from "../permissions/permission.ts";
import { type CaveatContext, checkCaveat } from "./check-caveat.ts";
import { type Macaroon, parseMacaroon } from "./macaroon.ts";
import { decodeMacaroonId } from "./macaroon-id.ts";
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
  if (recent?.hex !== hex) recent = { hex, macaroon: new PresentedMacaroon(readHex(hex)) };
  await recent.macaroon.authorize(required, findRootKey);
}

/** The macaroon of the last call. A client sends the same one with every call. */
let recent: { readonly hex: string; readonly macaroon: PresentedMacaroon } | undefined;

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
  await new PresentedMacaroon(bytes).authorize(required, findRootKey);
}

/**
 * A macaroon that a client sent. It is decoded once, and verified once per root key. The root key is
 * looked up and the caveats are checked on every call, so deleting a key or expiry takes effect at once.
 */
class PresentedMacaroon {
  readonly #macaroon: Macaroon;
  #id: { readonly rootKeyId: string; readonly granted: ReadonlySet<string> } | undefined;
  #verified: { readonly rootKey: Buffer; readonly conditions: readonly string[] } | undefined;

  constructor(bytes: Buffer) {
    this.#macaroon = parseMacaroon(bytes);
  }

  async authorize(required: RequiredPermissions, findRootKey: FindRootKey): Promise<void> {
    // If no permission is required, lnd checks nothing else.
    if (required.permissions.length === 0) return;
    this.#id ??= this.#decodeId();
    const { rootKeyId, granted } = this.#id;
    const rootKey = await findRootKey(rootKeyId);
    if (rootKey === undefined) throw new LndError("unknownRootKey", rootKeyId);
    for (const condition of this.#verify(rootKey)) checkCaveat(condition, required);
    const isGranted = (permission: Permission) => granted.has(formatPermission(permission));
    if (required.permissions.every(isGranted)) return;
    if (isGranted({ entity: "uri", action: required.path })) return;
    throw new LndError("permissionDenied");
  }

  #decodeId() {
    const { rootKeyId, permissions } = decodeMacaroonId(this.#macaroon.id);
    return { rootKeyId: rootKeyId.toString(), granted: new Set(permissions.map(formatPermission)) };
  }

  /** Verifies the signature, and returns the conditions of the caveats. */
  #verify(rootKey: Buffer): readonly string[] {
    const verified = this.#verified;
    if (verified?.rootKey.length === rootKey.length && isSameSecret(verified.rootKey, rootKey))
      return verified.conditions;
    const conditions = verifySignature(this.#macaroon, rootKey);
    this.#verified = { rootKey: Buffer.from(rootKey), conditions };
    return conditions;
  }
}
