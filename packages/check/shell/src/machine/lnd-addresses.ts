export const lndPorts = { rest: 8080, rpc: 10_009, peers: 9735 } as const;

const lndWords = /\blncli\b|\blnd\b|\blnd[-_]|lightning|\/v1\/(?:state|getinfo)\b|\.macaroon\b/i;
/** REST paths that only lnd is likely to have. */
const lndPaths =
  /^\/v[12]\/(?:state|getinfo|genseed|initwallet|unlockwallet|changepassword|balance\/(?:blockchain|channels)|channels|graph|macaroon|payreq)\b/;
const localhostOrIp = /^(?:localhost|127\.[\d.]+|0\.0\.0\.0|\[?::1?\]?|\d+\.\d+\.\d+\.\d+)$/;

/** Common choices for the gRPC ports of additional nodes, such as 10010 and 11009. */
const otherRpcPorts = /^1\d0[01]\d$/;

/** Returns whether a script mentions lnd. In one that does not, a port could belong to any program. */
export function scriptMentionsLnd(text: string): boolean {
  return lndWords.test(text);
}

/** Returns which of lnd's ports an address refers to, or undefined if it belongs to another program. */
export function identifyLndPort(
  host: string,
  port: number,
  isAboutLnd: boolean,
): keyof typeof lndPorts | undefined {
  const mayBeLnd = isAboutLnd || (port === lndPorts.rpc && localhostOrIp.test(host));
  if (!mayBeLnd) return undefined;
  const names = ["rest", "rpc", "peers"] as const;
  const portName = names.find((name) => lndPorts[name] === port);
  return portName ?? (isAboutLnd && otherRpcPorts.test(String(port)) ? "rpc" : undefined);
}

export function isLndUrl({ hostname, port, pathname }: URL, isAboutLnd: boolean): boolean {
  if (identifyLndPort(hostname, Number(port), isAboutLnd) === "rest") return true;
  return lndPaths.test(pathname) && isAboutLnd;
}
