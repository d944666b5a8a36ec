/** How a client verifies the server and authenticates itself. */
export interface ClientTls {
  /** PEM-encoded certificate authorities. Defaults to the system's. */
  readonly ca?: Buffer;
  readonly cert?: Buffer;
  readonly key?: Buffer;
  /** Accepts any server certificate. Meant for self-signed certificates on a trusted machine. */
  readonly insecureSkipVerify?: boolean;
}
