/** Joins a host and a port, with brackets around an IPv6 address. */
export function joinHostPort(host: string, port: number): string {
  return host.includes(":") && !host.startsWith("[") ? `[${host}]:${port}` : `${host}:${port}`;
}

/**
 * Returns the address at which this machine reaches a listener: loopback for a wildcard such as
 * `0.0.0.0:10009`, and otherwise the listener's own address.
 */
export function toConnectAddress(listenAddress: string): string {
  return listenAddress.replace(/^(0\.0\.0\.0|\[?::\]?):(?=\d+$)/, "127.0.0.1:");
}
