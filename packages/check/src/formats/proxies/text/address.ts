export interface HostAddress {
  readonly scheme: string;
  readonly host: string;
  readonly port?: number;
}

/** Parses an address such as `https://10.0.0.1:8080/path`, `[::1]:80`, `ipv4@lnd:80` or `lnd-1`. */
export function parseHostAddress(text: string): HostAddress {
  if (/^(unix:|\/)/.test(text)) return { scheme: "", host: text };
  const [, scheme = "", host = text, port] =
    /^([a-z0-9+]+:\/\/)?(?:\w+@)?(.*?)(?::\+?(\d+)(?:-\d+)?)?(?:\/.*)?$/.exec(text) ?? [];
  const address = { scheme, host: host.replace(/^\[|\]$/g, "") };
  return port === undefined ? address : { ...address, port: Number(port) };
}
