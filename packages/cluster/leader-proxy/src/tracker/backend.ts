/** An lnd node behind the proxy. Addresses have the form `HOST:PORT`. */
export interface Backend {
  /**
   * The name used in logs, `/leader` and metrics. If etcd is watched, it must be the node's
   * `cluster.id`.
   */
  readonly name: string;
  readonly grpcAddress: string;
  /** Undefined if the node has no REST port or it is not proxied. */
  readonly restAddress: string | undefined;
}
