import type { Terminal } from "./terminal.ts";

/** Returns the width at which to wrap standard error. Undefined if either stream is redirected. */
export const getStderrColumns = ({ isStderrTty, columns }: Terminal) =>
  isStderrTty ? columns : undefined;
