/**
 * Formats a line of a `.env` file for shells, dotenv libraries, Node and Docker Compose. It quotes
 * only where necessary, because `docker run --env-file` keeps the quotes.
 */
export function formatEnvLine(name: string, given: string): string {
  const value = respell(name, given);
  if (/^[\w@%+=:,./-]*$/.test(value)) return `${name}=${value}`;
  // Only a shell can read an apostrophe that is escaped between single quotes.
  if (!value.includes("'")) return `${name}='${value}'`;
  return `${name}="${value.replaceAll(/["$`\\]/g, "\\$&")}"`;
}

/** Whether a shell needs escapes in this variable's line, which `node --env-file` does not remove. */
export function needsEnvEscapes(name: string, value: string): boolean {
  return value.includes("'") && /["$`\\]/.test(respell(name, value));
}

/** Gives a Windows path with an apostrophe forward slashes, which Windows accepts too. */
function respell(name: string, value: string): string {
  const isWindowsPath = name.endsWith("_PATH") && /^([a-z]:|\\)\\/i.test(value);
  return isWindowsPath && value.includes("'") ? value.replaceAll("\\", "/") : value;
}
