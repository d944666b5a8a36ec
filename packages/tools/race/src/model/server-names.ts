/** How messages refer to the server that holds the lock. */
export interface ServerNames {
  /** What messages call the server. */
  readonly server: string;
  /** Where a copy finds its own address of the server. */
  readonly address: string;
}

/** Returns the names for the built-in etcd, or for the user's server if `backend` is set. */
export function getServerNames(backend: string | undefined): ServerNames {
  return backend === undefined
    ? { server: "etcd", address: "ETCD_ENDPOINTS" }
    : { server: "the backend", address: "LAB_BACKEND or {backend}" };
}
