/** The method and path of an HTTP request that is written as a text; undefined for anything else. */
export function requestIn(text: string): { method: string; path: string } | undefined {
  const [, method, path] = /^([A-Z]+)(?:\\? |\\x20)(\/[^\s\\?]*)/.exec(text) ?? [];
  return method === undefined || path === undefined ? undefined : { method, path };
}
