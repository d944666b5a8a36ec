/** Returns the port of an HTTP or HTTPS URL, or the scheme's default. */
export function getUrlPort({ port, protocol }: URL): number {
  return Number(port || (protocol === "https:" ? 443 : 80));
}
