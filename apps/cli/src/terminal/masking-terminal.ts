import { createCommandMasker } from "@leaderlab/secrets";
import type { Terminal } from "./terminal.ts";

/** Wraps a terminal so that no message has to mask a secret that it quotes from `argv`. */
export function createMaskingTerminal(terminal: Terminal, argv: readonly string[]): Terminal {
  const mask = createCommandMasker(argv);
  return {
    ...terminal,
    out: (text) => terminal.out(mask(text)),
    err: (text) => terminal.err(mask(text)),
  };
}
