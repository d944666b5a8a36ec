/** The DER encoding of the object identifier of subjectAltName, 2.5.29.17. */
const subjectAltName = "\x06\x03\x55\x1d\x11";
const dnsNameTag = 0x82;

/** Returns the DNS names of the first certificate in a PEM file, or undefined if it cannot be parsed. */
export function readDnsNames(pem: string | undefined): readonly string[] | undefined {
  const body = /-----BEGIN CERTIFICATE-----([\sA-Za-z0-9+/=]+)-----END/.exec(pem ?? "")?.[1];
  const der = Buffer.from(body ?? "", "base64").toString("latin1");
  const start = der.indexOf(subjectAltName);
  if (start < 0) return undefined;
  const readElement = (at: number) => {
    const first = der.charCodeAt(at + 1);
    const from = at + 2 + (first < 0x80 ? 0 : first - 0x80);
    const bytes =
      first < 0x80 ? [first] : [...der.slice(at + 2, from)].map((byte) => byte.charCodeAt(0));
    return {
      tag: der.charCodeAt(at),
      from,
      to: from + bytes.reduce((sum, byte) => sum * 256 + byte, 0),
    };
  };
  const next = readElement(start + subjectAltName.length);
  // An optional boolean, `critical`, comes before the octet string that wraps the list.
  const list = readElement((next.tag === 0x01 ? readElement(next.to) : next).from);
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
  const named = /\.([a-z\d-]+)\.svc(?:\.|$)/.exec(name)?.[1];
  return named !== undefined && namespace !== undefined && named !== namespace;
}

/** Returns whether a name in a certificate is valid for a host, or for a longer name that the host may have. */
export function coversHost(name: string, host: string): boolean {
  // Without a namespace in the files, a Service's longer names are not known.
  const [pattern, wanted] = [name.toLowerCase(), host.toLowerCase()];
  const mayBeLonger = pattern.startsWith(`${wanted}.`) || pattern.startsWith("*.");
  return matchesHost(name, host) || (!wanted.includes(".") && mayBeLonger);
}
