export interface HostAddress {
  readonly scheme: string;
  readonly host: string;
  readonly port?: number;
}

/** Matches `[SCHEME://][FAMILY@]HOST[:[+]PORT[-LAST_PORT]][/PATH]`. */
const addressPattern =
  /^(?<scheme>[a-z0-9+]+:\/\/)?(?:\w+@)?(?<host>.*?)(?::\+?(?<port>\d+)(?:-\d+)?)?(?:\/.*)?$/;

/** Parses an address such as `https://10.0.0.1:8080/path`, `[::1]:80`, `ipv4@lnd:80` or `lnd-1`. */
export function parseHostAddress(text: string): HostAddress {
  if (/^(unix:|\/)/.test(text)) return { scheme: "", host: text };
  const { scheme = "", host = text, port } = addressPattern.exec(text)?.groups ?? {};
  const address = { scheme, host: host.replace(/^\[|\]$/g, "") };
  return port === undefined ? address : { ...address, port: Number(port) };
}
