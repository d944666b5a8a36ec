/** Returns the port of an HTTP or HTTPS URL, or the scheme's default. */
export function portOfUrl({ port, protocol }: URL): number {
  return Number(port || (protocol === "https:" ? 443 : 80));
}
