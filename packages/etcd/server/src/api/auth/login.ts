import { type Etcd, EtcdError } from "@leaderlab/etcd-core";
import type * as etcd from "@leaderlab/proto/etcd";
import type { Call } from "@leaderlab/rpc";
import type { Consensus } from "../../storage/consensus.ts";
import type { Store } from "../../storage/store.ts";
import type { Passwords } from "./bcrypt-passwords.ts";
import type { TokenProvider } from "./token-provider.ts";

export interface LoginDeps {
  readonly store: Store;
  readonly passwords: Passwords;
  readonly tokens: TokenProvider;
}

/** A login is retried if users or roles change while its password is checked, up to this many times. */
const maxAttempts = 100;

/**
 * Checks a password and issues a token. Rejects with `authNotEnabled`, `authFailed`,
 * `passwordOfNoPasswordUser`, or an error of the token provider.
 *
 * Mirrors: Authenticate in etcd server/etcdserver/v3_server.go. Deviates: retries are limited.
 */
export async function login(
  { store, passwords, tokens }: LoginDeps,
  call: Call,
  { name, password }: etcd.AuthenticateRequest,
): Promise<etcd.AuthenticateResponseInput> {
  const { consensus, core } = store;
  // A follower may not have applied the latest change to this user yet.
  await consensus.confirmRead();
  for (let attempt = 0; attempt < maxAttempts; attempt++) {
    const credentials = core.auth.passwordOf(name);
    if (!(await passwords.matches(password, credentials.passwordHash))) {
      throw new EtcdError("authFailed");
    }
    // The secret goes into the log entry, so that every member derives the same token from it.
    const secret = consensus.isStandalone ? undefined : tokens.generateSecret?.();
    const work = applyLogin(name, secret, consensus);
    // A login ignores the call's token, which may have expired.
    const { authRevision, raftIndex } = await (consensus.isStandalone
      ? store.applyAsServer(work)
      : consensus.write(work, name.length, call));
    // Compare the current revision: a password change may have been applied right after the login,
    // and `assign` would then revive the token that it has revoked.
    if (core.auth.revision !== credentials.authRevision) continue;
    const header = store.header(core.revision);
    return {
      header,
      token: await tokens.assign({ userName: name, authRevision, raftIndex, secret }),
    };
  }
  throw new EtcdError("authRevisionOld");
}

function applyLogin(name: string, secret: string | undefined, { position }: Consensus) {
  return (core: Etcd) => ({
    authRevision: core.auth.authenticate(name, secret),
    raftIndex: position.appliedIndex,
  });
}
