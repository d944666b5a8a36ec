/** Converts a field name to its lowerCamelCase protobuf JSON name. */
export function jsonName(name: string): string {
  return name.replace(/_([a-z])/g, (_match, letter: string) => letter.toUpperCase());
}
