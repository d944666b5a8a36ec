import type { Clock, Random } from "@leaderlab/clock";
import { type Etcd, EtcdError, type EtcdOptions } from "@leaderlab/etcd-core";
import { SimpleTokens } from "@leaderlab/etcd-server/simple-tokens";
import type { Credentials, LoginResult } from "./etcd-messages.ts";

/** Work on etcd's state machine. */
type Work<T> = (core: Etcd) => T;

/** The auth tokens of one simulated etcd process. They are lost when it exits. */
export class MemoryLogins {
  readonly #tokens: SimpleTokens;

  constructor(clock: Clock, random: Random, ttlSeconds = 0) {
    this.#tokens = new SimpleTokens({ clock, random, ttlSeconds });
  }

  /** The options through which the process's store reports logins and their end. */
  readonly storeOptions: Pick<EtcdOptions, "onLogin" | "onLoginsEnd"> = {
    onLogin: (userName, secret) =>
      void this.#tokens.assign({ userName, secret, authRevision: 0, raftIndex: 0 }),
    onLoginsEnd: (userName) => this.#tokens.invalidateTokens(userName),
  };

  /**
   * Checks a password, and returns the work that makes a new token valid on each member that applies
   * it. Throws `authNotEnabled` or `authFailed`.
   */
  prepareLogin({ auth }: Etcd, { name, password }: Credentials): Work<LoginResult> {
    if (auth.passwordOf(name).passwordHash !== password) throw new EtcdError("authFailed");
    const secret = this.#tokens.generateSecret();
    return (core) => {
      core.auth.authenticate(name, secret);
      return { token: `${secret}.0` };
    };
  }

  /** Identifies the caller now, and returns `work` limited to that caller's permissions. */
  authorize<T>({ auth }: Etcd, token: string | undefined, work: Work<T>): Work<T> {
    if (!auth.isEnabled) return work;
    const caller = token
      ? (this.#tokens.read(token)(auth.revision) ?? "invalidToken")
      : "anonymous";
    return (core) => core.access.as(caller, () => work(core));
  }
}
