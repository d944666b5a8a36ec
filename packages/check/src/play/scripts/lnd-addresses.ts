/** lnd's own ports. */
export const lndPorts = { rest: 8080, rpc: 10_009, peers: 9735 } as const;

/** Words that show that a text is about lnd. */
const lndWords = /\blncli\b|\blnd\b|\blnd[-_]|lightning|\/v1\/(?:state|getinfo)\b|\.macaroon\b/i;
/** Paths of lnd's REST interface that no other program is likely to have. */
const lndPaths =
  /^\/v[12]\/(?:state|getinfo|genseed|initwallet|unlockwallet|changepassword|balance\/(?:blockchain|channels)|channels|graph|macaroon|payreq)\b/;
const ownHost = /^(?:localhost|127\.[\d.]+|0\.0\.0\.0|\[?::1?\]?|\d+\.\d+\.\d+\.\d+)$/;

/** Where people put the gRPC ports of several lnds: 10010, 11009 … */
const otherRpcPorts = /^1\d0[01]\d$/;

/** Whether a script is about lnd: in another one a port may be any program's. */
export function isAboutLightning(text: string): boolean {
  return lndWords.test(text);
}

/** Which of lnd's ports an address is; undefined for another program's. A port alone is no proof of lnd. */
export function lndPortOf(
  host: string,
  port: number,
  isAboutLnd: boolean,
): keyof typeof lndPorts | undefined {
  const isLnds = isAboutLnd || (port === lndPorts.rpc && ownHost.test(host));
  if (!isLnds) return undefined;
  const names = ["rest", "rpc", "peers"] as const;
  const found = names.find((name) => lndPorts[name] === port);
  return found ?? (isAboutLnd && otherRpcPorts.test(String(port)) ? "rpc" : undefined);
}

/** Whether a URL leads to lnd's REST interface. */
export function isLndUrl({ hostname, port, pathname }: URL, isAboutLnd: boolean): boolean {
  if (lndPortOf(hostname, Number(port), isAboutLnd) === "rest") return true;
  return lndPaths.test(pathname) && isAboutLnd;
}
