/** An etcd endpoint, in the form that grpc-js dials. */
export interface Endpoint {
  /** `host:port`, or `unix:` followed by a socket path. */
  readonly address: string;
  /** The name or IP address that the server's certificate must contain. */
  readonly host: string;
  /** True if the scheme is `https` or `unixs`. */
  readonly requiresTls: boolean;
  readonly isUnixSocket: boolean;
}

/**
 * Parses an endpoint. As in Go, the path, query and user of an HTTP URL are ignored.
 *
 * Mirrors: translateEndpoint in etcd client/v3/internal/endpoint.
 */
export function parseEndpoint(text: string): Endpoint {
  const [, unixScheme, path = ""] = /^(unixs?):(?:\/\/)?(.*)$/s.exec(text) ?? [];
  if (unixScheme !== undefined) {
    const host = stripPort(path.slice(path.lastIndexOf("/") + 1));
    return {
      address: `unix:${path}`,
      host,
      requiresTls: unixScheme === "unixs",
      isUnixSocket: true,
    };
  }
  const [, scheme = "", address = text] = /^(https?):\/\/(?:[^/?#]*@)?([^/?#]*)/i.exec(text) ?? [];
  const requiresTls = scheme.toLowerCase() === "https";
  return { address, host: stripPort(address), requiresTls, isUnixSocket: false };
}

/**
 * Returns whether grpc-js may tunnel to this endpoint through a proxy from the environment. Go
 * never proxies loopback addresses, and never applies `http_proxy` to gRPC. grpc-js does both.
 *
 * Mirrors: grpc-go's use of http.ProxyFromEnvironment.
 */
export function allowsProxy(
  { host, isUnixSocket }: Endpoint,
  env: Readonly<Record<string, string | undefined>>,
): boolean {
  if (isUnixSocket || loopbackHost.test(host)) return false;
  return Boolean(env["https_proxy"] || env["grpc_proxy"]);
}

const loopbackHost = /^(localhost|(::ffff:)?127(\.\d+){3}|[0:]*:0*1)$/i;

function stripPort(address: string): string {
  return address.replace(/:\d+$/, "").replace(/^\[(.*)\]$/, "$1");
}
