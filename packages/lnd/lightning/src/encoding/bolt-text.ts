/**
 * Returns the first character that BOLT 1 does not let a node write into a description or an alias,
 * in the form `U+000A`. Mirrors: lnd lnwire.ValidateBoltTextForWrite.
 */
export function findDisallowedCharacter(text: string): string | undefined {
  const code = /[^\p{L}\p{M}\p{N}\p{P}\p{S}\p{Zs}]/u.exec(text)?.[0].codePointAt(0);
  return code === undefined ? undefined : `U+${code.toString(16).toUpperCase().padStart(4, "0")}`;
}
