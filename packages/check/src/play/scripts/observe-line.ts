/** The shell reads the line of a command when it begins to run it: then this calls a function. */
export function observeLine(node: object, begin: () => void): void {
  const { line } = node as { readonly line?: number };
  if (line === undefined) return;
  const read = () => {
    begin();
    return line;
  };
  Object.defineProperty(node, "line", { get: read, enumerable: false });
}
