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
   * Runs `work` with the permissions of `caller`. Outside such a call, the server itself is the
   * caller and has full access.
   */
  as<T>(caller: Caller, work: () => T): T {
    return this.#within(caller, work);
  }

  /** Runs `work` with the server's full access, even during a caller's request. */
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

  /**
   * The calling user's name. Empty if the caller is anonymous, has an invalid token, or is the
   * server.
   */
  get userName(): string {
    return typeof this.#caller === "object" ? this.#caller.userName : "";
  }

  /** Rejects an invalid token. Anonymous callers pass. */
  rejectInvalidToken(): void {
    if (this.#isUnrestricted()) return;
    if (this.#caller === "invalidToken") throw new EtcdError("invalidAuthToken");
  }

  /** Requires an authenticated user. The user does not have to exist any more. */
  requireLogin(): void {
    if (this.#isUnrestricted()) return;
    this.rejectInvalidToken();
    if (this.#caller === "anonymous") throw new EtcdError("userNameEmpty");
  }

  /**
   * Requires the root role, regardless of the token's auth revision. Throws `userNotFound` or
   * `permissionDenied`.
   */
  requireRoot(): void {
    if (this.#isUnrestricted()) return;
    this.rejectInvalidToken();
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

  /**
   * Checks a put. To attach a key to a lease, the caller needs write access to all of that lease's
   * keys.
   */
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

  /**
   * Checks both branches of a transaction, regardless of which will run. An empty transaction is
   * allowed.
   */
  requireTxn(request: TxnRequest): void {
    if (this.#isUnrestricted()) return;
    this.rejectInvalidToken();
    for (const compare of request.compare) this.requireRead(compare);
    for (const op of request.success) this.#requireOp(op);
    for (const op of request.failure) this.#requireOp(op);
  }

  /**
   * Requires write access to every key attached to the lease. Root always passes, even with an
   * outdated token.
   */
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
