import { EtcdError } from "../common/errors.ts";
import type {
  ByteString,
  DeleteRangeRequest,
  KeyRange,
  LeaseId,
  PutRequest,
  RequestOp,
  TxnRequest,
} from "../common/requests.ts";
import type { UserRecord } from "./auth-records.ts";
import type { AuthStore } from "./auth-store.ts";
import type { Caller } from "./caller.ts";

/** Looks up the keys attached to a lease. */
export interface LeaseKeys {
  /** Undefined for a lease that does not exist. */
  attachedKeys(lease: LeaseId): Iterable<ByteString> | undefined;
}

/**
 * Checks the permissions of the current caller. Everything is allowed while auth is off, and to the
 * server itself. Otherwise each check throws `invalidAuthToken` for an invalid token,
 * `userNameEmpty` for an anonymous caller, and the errors that it documents.
 *
 * Mirrors: etcd server/etcdserver/apply/apply_auth.go, and isOpPermitted in server/auth/store.go.
 */
export class Access {
  readonly #auth: AuthStore;
  readonly #leases: LeaseKeys;
  #caller: Caller | undefined;

  constructor(auth: AuthStore, leases: LeaseKeys) {
    this.#auth = auth;
    this.#leases = leases;
  }

  /**
   * Runs some work on behalf of a caller. Work outside of this is done by the server itself, which may do everything.
   */
  as<T>(caller: Caller, work: () => T): T {
    return this.#within(caller, work);
  }

  /** Runs some work as the server, in the middle of a caller's request. */
  asServer<T>(work: () => T): T {
    return this.#within(undefined, work);
  }

  #within<T>(caller: Caller | undefined, work: () => T): T {
    const outer = this.#caller;
    this.#caller = caller;
    try {
      return work();
    } finally {
      this.#caller = outer;
    }
  }

  /** The calling user; empty for every other caller. */
  get userName(): string {
    return typeof this.#caller === "object" ? this.#caller.userName : "";
  }

  /** Rejects an invalid token. Anonymous callers pass. */
  requireNoBadToken(): void {
    if (this.#isUnrestricted()) return;
    if (this.#caller === "invalidToken") throw new EtcdError("invalidAuthToken");
  }

  /** Any named user passes, even one that no longer exists. */
  requireLogin(): void {
    if (this.#isUnrestricted()) return;
    this.requireNoBadToken();
    if (this.#caller === "anonymous") throw new EtcdError("userNameEmpty");
  }

  /** Users with the root role pass, however old their token is. Throws `userNotFound` and `permissionDenied`. */
  requireRoot(): void {
    if (this.#isUnrestricted()) return;
    this.requireNoBadToken();
    if (this.userName === "") throw new EtcdError("userNameEmpty");
    const user = this.#auth.requireUser(this.userName);
    if (!this.#auth.isRoot(user)) throw new EtcdError("permissionDenied");
  }

  /** Throws `authRevisionOld` and `permissionDenied`, like the methods below. */
  requireRead(range: KeyRange): void {
    const user = this.#currentUser();
    if (user === undefined || this.#auth.isRoot(user)) return;
    if (!this.#auth.mergedPermissions(user).mayRead(range)) throw new EtcdError("permissionDenied");
  }

  requireWrite(range: KeyRange): void {
    const user = this.#currentUser();
    if (user === undefined || this.#auth.isRoot(user)) return;
    if (!this.#auth.mergedPermissions(user).mayWrite(range))
      throw new EtcdError("permissionDenied");
  }

  /** A key can be attached to a lease only by a caller who may write every key that is already attached to it. */
  requirePut({ key, lease, prevKv }: PutRequest): void {
    if (this.#isUnrestricted()) return;
    this.requireWrite(singleKey(key));
    if (lease !== undefined) this.requireWriteLease(lease);
    if (prevKv) this.requireRead(singleKey(key));
  }

  requireDelete(request: DeleteRangeRequest): void {
    this.requireWrite(request);
    if (request.prevKv) this.requireRead(request);
  }

  /** Both branches are checked, whichever will run; an empty transaction is allowed. */
  requireTxn(request: TxnRequest): void {
    if (this.#isUnrestricted()) return;
    this.requireNoBadToken();
    for (const compare of request.compare) this.requireRead(compare);
    for (const op of request.success) this.#requireOp(op);
    for (const op of request.failure) this.#requireOp(op);
  }

  /** Root always passes, even with an old token; others when they may write each key on the lease. */
  requireWriteLease(lease: LeaseId): void {
    this.#requireLeaseKeys(lease, (key) => this.requireWrite(singleKey(key)));
  }

  requireReadLease(lease: LeaseId): void {
    this.#requireLeaseKeys(lease, (key) => this.requireRead(singleKey(key)));
  }

  #requireLeaseKeys(lease: LeaseId, requireKey: (key: ByteString) => void): void {
    if (this.#isUnrestricted() || this.#hasRoot()) return;
    for (const key of this.#leases.attachedKeys(lease) ?? []) requireKey(key);
  }

  #requireOp(op: RequestOp): void {
    if (op.kind === "range") this.requireRead(op.request);
    else if (op.kind === "put") this.requirePut(op.request);
    else if (op.kind === "deleteRange") this.requireDelete(op.request);
    else if (op.kind === "txn") this.requireTxn(op.request);
  }

  /** Whether permission checks are skipped. */
  #isUnrestricted(): boolean {
    return !this.#auth.isEnabled || this.#caller === undefined;
  }

  #hasRoot(): boolean {
    const user = this.#auth.user(this.userName);
    return user !== undefined && this.#auth.isRoot(user);
  }

  /** The user whose permissions apply; undefined when nothing is checked. */
  #currentUser(): UserRecord | undefined {
    if (this.#isUnrestricted()) return undefined;
    this.requireLogin();
    const { userName, authRevision } = this.#caller as Exclude<Caller, string>;
    if (authRevision === 0) throw new EtcdError("userNameEmpty");
    if (authRevision < this.#auth.revision) throw new EtcdError("authRevisionOld");
    const user = this.#auth.user(userName);
    if (user === undefined) throw new EtcdError("permissionDenied");
    return user;
  }
}

function singleKey(key: ByteString): KeyRange {
  return { key, rangeEnd: "" };
}
