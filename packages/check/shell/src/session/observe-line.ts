/**
 * Calls `onStart` whenever the shell starts the command `node`. just-bash has no hook for that, but
 * it reads `node.line` at that moment, so this replaces the property with a getter.
 */
export function observeLine(node: object, onStart: () => void): void {
  const { line } = node as { readonly line?: number };
  if (line === undefined) return;
  const read = () => {
    onStart();
    return line;
  };
  Object.defineProperty(node, "line", { get: read, enumerable: false });
}
