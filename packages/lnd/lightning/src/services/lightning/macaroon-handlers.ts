import {
  allMethodPermissions,
  defaultRootKeyId,
  getRequiredPermissions,
  hasChange,
  LndError,
  type LndRelease,
  type Permission,
} from "@leaderlab/lnd-node";
import { hasMethod } from "../../versions/as-version.ts";
import type { HandlerDeps, LightningHandlers } from "../handler-deps.ts";

/**
 * The actions and entities that permissions may use. Mirrors: lnd rpcserver.go validActions,
 * validEntities.
 */
const actions: readonly string[] = ["read", "write", "generate"];
const entities: readonly string[] =
  "onchain offchain address message remotesigner peers info invoices signer macaroon uri".split(
    " ",
  );

/** Returns the macaroon handlers. */
export function macaroonHandlers({
  getServices,
  hasMacaroons,
  release,
}: HandlerDeps): LightningHandlers {
  const service = () => {
    if (!hasMacaroons) throw new LndError("macaroonsDisabled");
    return getServices().macaroons;
  };
  return {
    async BakeMacaroon({ permissions, root_key_id, allow_external_permissions }) {
      const { bake } = service();
      if (permissions.length === 0) throw new LndError("noPermissions");
      if (!allow_external_permissions) {
        for (const permission of permissions) checkPermission(permission, release);
      }
      return { macaroon: (await bake(permissions, root_key_id)).toString("hex") };
    },
    async ListMacaroonIDs() {
      return { root_key_ids: [...(await service().rootKeys.list())] };
    },
    async DeleteMacaroonID({ root_key_id }) {
      const { rootKeys } = service();
      if (root_key_id === defaultRootKeyId) throw new LndError("defaultRootKeyKept");
      return { deleted: await rootKeys.delete(root_key_id) };
    },
    ListPermissions: () => ({
      method_permissions: Object.fromEntries(
        [...allMethodPermissions()]
          .filter(([path]) => hasMethod(release, path))
          .map(([path, permissions]) => [path, { permissions }]),
      ),
    }),
    async CheckMacaroonPermissions(request, call) {
      const { fullMethod: path, check_default_perms_from_full_method: useMethodDefaults } = request;
      if (useMethodDefaults && request.permissions.length > 0)
        throw new LndError("permissionsAndPath");
      if (useMethodDefaults && path === "") throw new LndError("permissionsPathMissing");
      const permissions = useMethodDefaults ? getRequiredPermissions(path) : request.permissions;
      if (permissions === undefined || (useMethodDefaults && !hasMethod(release, path))) {
        throw new LndError("noDefaultPermissions", path);
      }
      const { checkPermissions } = service();
      try {
        await checkPermissions(request.macaroon, { permissions, path }, call);
      } catch (error) {
        if (!(error instanceof LndError)) throw error;
        throw new LndError("macaroonNotValid", error.message);
      }
      return { valid: true };
    },
  };
}

function checkPermission({ entity, action }: Permission, release: LndRelease): void {
  const isTooNew = entity === "remotesigner" && !hasChange(release, "remoteSignerEntity");
  if (!entities.includes(entity) || isTooNew) throw new LndError("invalidEntity");
  if (entity === "uri") {
    if (getRequiredPermissions(action) === undefined || !hasMethod(release, action)) {
      throw new LndError("invalidUri");
    }
  } else if (!actions.includes(action)) throw new LndError("invalidAction");
}
