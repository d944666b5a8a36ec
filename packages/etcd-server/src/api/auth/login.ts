import { EtcdError } from "@leaderlab/etcd-core";
import type * as etcd from "@leaderlab/proto/etcd";
import type { Call } from "@leaderlab/rpc";
import type { Store } from "../../storage/store.ts";
import type { Passwords } from "./bcrypt-passwords.ts";
import type { TokenProvider } from "./token-provider.ts";

export interface LoginParts {
  readonly store: Store;
  readonly passwords: Passwords;
  readonly tokens: TokenProvider;
}

/** How often a login is repeated because users or roles changed while its password was compared. */
const maxRounds = 100;

/**
 * Compares a password and creates a token. Rejects with `authNotEnabled`, `authFailed`, `passwordOfNoPasswordUser`, and
 * the errors of the token provider.
 *
 * Mirrors: Authenticate in etcd server/etcdserver/v3_server.go. Deviates: the number of repetitions is limited.
 */
export async function login(
  { store, passwords, tokens }: LoginParts,
  call: Call,
  { name, password }: etcd.AuthenticateRequest,
): Promise<etcd.AuthenticateResponseInput> {
  const { consensus, core } = store;
  const { auth } = core;
  for (let round = 0; round < maxRounds; round++) {
    const checked = auth.passwordOf(name);
    if (!(await passwords.matches(password, checked.passwordHash))) {
      throw new EtcdError("authFailed");
    }
    // Several members apply the login, and each then knows the token.
    const secret = consensus.isAlone ? undefined : tokens.drawSecret?.();
    const { authRevision, raftIndex } = await store.write(call, (core) => ({
      authRevision: core.auth.authenticate(name, secret),
      raftIndex: consensus.position.appliedIndex,
    }));
    const header = store.header(store.core.revision);
    const token = await tokens.assign({ userName: name, authRevision, raftIndex, secret });
    if (authRevision === checked.authRevision) return { header, token };
  }
  throw new EtcdError("authRevisionOld");
}
