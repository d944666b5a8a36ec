/** Parses the method and path of a raw HTTP request. Returns undefined for any other text. */
export function parseRequestLine(text: string): { method: string; path: string } | undefined {
  const [, method, path] = /^([A-Z]+)(?:\\? |\\x20)(\/[^\s\\?]*)/.exec(text) ?? [];
  return method === undefined || path === undefined ? undefined : { method, path };
}
