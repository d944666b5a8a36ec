import type {
  DeleteRangeResult,
  KeyRange,
  Lease,
  LeaseId,
  RangeRequest,
  RangeResult,
  StatusCode,
  TxnRequest,
  TxnResult,
  WatchResult,
} from "@leaderlab/election-core";

/**
 * The messages between a client and the simulated etcd: gRPC calls as plain objects. `call`
 * identifies a call within its connection, like an HTTP/2 stream ID.
 */

/** An etcd user and its password. */
export interface Credentials {
  readonly name: string;
  readonly password: string;
}

/** The response to `Authenticate`. */
export interface LoginResult {
  readonly token: string;
}

/** A unary request. */
export type EtcdUnaryRequest =
  StoreRequest | { readonly method: "Authenticate"; readonly request: Credentials };

/** A unary request on keys or leases. */
export type StoreRequest =
  | { readonly method: "Range"; readonly request: RangeRequest }
  | { readonly method: "Txn"; readonly request: TxnRequest }
  | { readonly method: "DeleteRange"; readonly request: KeyRange }
  | { readonly method: "LeaseGrant"; readonly request: { readonly ttlSeconds: number } }
  | { readonly method: "LeaseRevoke"; readonly request: { readonly lease: LeaseId } }
  | { readonly method: "LeaseTimeToLive"; readonly request: { readonly lease: LeaseId } };

/** The response to `LeaseTimeToLive`. */
export interface TimeToLiveResult {
  readonly ttlSeconds: number;
  readonly grantedTtlSeconds: number;
}

/** A request to etcd. */
export type EtcdRequest = { readonly call: number; readonly token?: string } & (
  | EtcdUnaryRequest
  | {
      readonly method: "Watch";
      readonly request: {
        readonly range: KeyRange;
        readonly startRevision: number;
        /** Whether the stream fails when its member has no leader. */
        readonly requireLeader?: boolean;
      };
    }
  /** A keep-alive stream always requires a leader, as in Go's client. */
  | { readonly method: "LeaseKeepAlive"; readonly request: { readonly lease: LeaseId } }
  /** The client has cancelled the call. */
  | { readonly method: "cancel" }
);

/** The response to a unary request. */
export type EtcdUnaryResponse =
  | RangeResult
  | TxnResult
  | DeleteRangeResult
  | Lease
  | TimeToLiveResult
  | LoginResult
  | Record<string, never>;

/**
 * A reply from etcd: a unary response, a watch response, a keep-alive response, or an error that
 * ends the call.
 */
export type EtcdReply = { readonly call: number } & (
  | { readonly answer: EtcdUnaryResponse }
  | { readonly watched: WatchResult }
  | { readonly ttlSeconds: number }
  | {
      readonly refused: {
        readonly code: StatusCode;
        readonly text: string;
        readonly notSent?: true;
      };
    }
);
