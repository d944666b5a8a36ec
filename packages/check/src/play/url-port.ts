/** The port of an HTTP or HTTPS URL, which may be the default of its scheme. */
export function portOfUrl({ port, protocol }: URL): number {
  return Number(port || (protocol === "https:" ? 443 : 80));
}
