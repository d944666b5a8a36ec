import { EtcdError } from "@leaderlab/etcd-core";
import type { TokenProvider } from "./token-provider.ts";

/** For an empty `--auth-token`: only logins by certificate work. Mirrors: etcd server/auth/nop.go. */
export const noTokens: TokenProvider = {
  assign() {
    throw new EtcdError("authFailed");
  },
  read: () => () => undefined,
  readsAtOnce: true,
  endLogins() {},
};
