/** The DER encoding of the object identifier of subjectAltName, 2.5.29.17. */
const subjectAltName = "\x06\x03\x55\x1d\x11";
const dnsNameTag = 0x82;
const booleanTag = 0x01;

/** Returns the DNS names of the first certificate in a PEM file, or undefined if it cannot be parsed. */
export function readDnsNames(pem: string | undefined): readonly string[] | undefined {
  const body = /-----BEGIN CERTIFICATE-----([\sA-Za-z0-9+/=]+)-----END/.exec(pem ?? "")?.[1];
  const der = Buffer.from(body ?? "", "base64").toString("latin1");
  const start = der.indexOf(subjectAltName);
  if (start < 0) return undefined;
  const readElement = (at: number) => {
    // A length byte below 0x80 is the length. Otherwise it counts the bytes that encode the length.
    const lengthByte = der.charCodeAt(at + 1);
    const isShort = lengthByte < 0x80;
    const from = at + 2 + (isShort ? 0 : lengthByte - 0x80);
    const bytes = isShort
      ? [lengthByte]
      : [...der.slice(at + 2, from)].map((byte) => byte.charCodeAt(0));
    const length = bytes.reduce((sum, byte) => sum * 256 + byte, 0);
    return { tag: der.charCodeAt(at), from, to: from + length };
  };
  const next = readElement(start + subjectAltName.length);
  // An optional boolean, `critical`, comes before the octet string that wraps the list.
  const list = readElement((next.tag === booleanTag ? readElement(next.to) : next).from);
  const names: string[] = [];
  for (let at = list.from; at < Math.min(list.to, der.length); at = readElement(at).to) {
    const { tag, from, to } = readElement(at);
    if (tag === dnsNameTag) names.push(der.slice(from, to));
  }
  return names;
}

/** Returns whether a name in a certificate, which may start with a wildcard, is valid for exactly this host. */
export function matchesHost(name: string, host: string): boolean {
  const wanted = host.toLowerCase();
  return [wanted, wanted.replace(/^[^.]+(?=\.)/, "*")].includes(name.toLowerCase());
}

/** Returns whether a name in a certificate is that of a Service outside `namespace`. */
export function isInOtherNamespace(name: string, namespace: string | undefined): boolean {
  const serviceNamespace = /\.([a-z\d-]+)\.svc(?:\.|$)/.exec(name)?.[1];
  return (
    serviceNamespace !== undefined && namespace !== undefined && serviceNamespace !== namespace
  );
}

/** Like `matchesHost`, but a short host such as `lnd` also matches `lnd.NAMESPACE.svc` or a wildcard. */
export function coversHost(name: string, host: string): boolean {
  const [pattern, wanted] = [name.toLowerCase(), host.toLowerCase()];
  const mayBeLonger = pattern.startsWith(`${wanted}.`) || pattern.startsWith("*.");
  return matchesHost(name, host) || (!wanted.includes(".") && mayBeLonger);
}

/**
 * Returns the DNS names that a script passes to openssl, if it spells out a single `subjectAltName`
 * in full. Returns undefined if a variable or a configuration file could add a name.
 */
export function readScriptNames(script: string): readonly string[] | undefined {
  const [, value, ...others] = script.split(/subjectAltName *= */);
  if (value === undefined || others.length > 0) return undefined;
  const entries = (value.split(/["']?(?:\s|$)/, 1)[0] ?? "").split(",");
  if (!entries.every((entry) => /^(?:DNS|IP):[\w.*:-]+$/.test(entry))) return undefined;
  const names = entries.flatMap((entry) => (entry.startsWith("DNS:") ? entry.slice(4) : []));
  return names.length === 0 ? undefined : names;
}
