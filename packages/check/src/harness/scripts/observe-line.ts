/**
 * Calls `begin` whenever the shell starts this command. The shell has no hook for that, but it
 * reads the node's `line` at that moment.
 */
export function observeLine(node: object, begin: () => void): void {
  const { line } = node as { readonly line?: number };
  if (line === undefined) return;
  const read = () => {
    begin();
    return line;
  };
  Object.defineProperty(node, "line", { get: read, enumerable: false });
}
