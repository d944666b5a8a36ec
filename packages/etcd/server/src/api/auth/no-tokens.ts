import { EtcdError } from "@leaderlab/etcd-core";
import type { TokenProvider } from "./token-provider.ts";

/**
 * The provider for an empty `--auth-token`, where only certificate authentication works. Mirrors:
 * etcd server/auth/nop.go.
 */
export const noTokens: TokenProvider = {
  assign() {
    throw new EtcdError("authFailed");
  },
  read: () => () => undefined,
  verifiesSync: true,
  invalidateTokens() {},
};
