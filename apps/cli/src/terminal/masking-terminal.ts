import { createCommandMasker } from "@leaderlab/secrets";
import { usageError } from "./escaping-terminal.ts";
import type { Terminal } from "./terminal.ts";

/** The environment variables that leaderlab and its drop-in programs take settings from. */
const settingVariables = /^(?:LEADERLAB_API$|BITCOIND_RPC_URL$|LNCLI_|ETCD_)/;

/**
 * Wraps a terminal so that it prints no secret from `argv` or from the variables. With `rawStdout`,
 * standard output is unchanged, for a client whose replies are data.
 */
export function createMaskingTerminal(
  terminal: Terminal,
  argv: readonly string[],
  { rawStdout = false } = {},
): Terminal {
  const names = Object.keys(terminal.env).filter((name) => settingVariables.test(name));
  const mask = createCommandMasker([...argv, ...names.map((name) => terminal.env[name] ?? "")]);
  return {
    ...terminal,
    out: (text) => terminal.out(rawStdout && !usageError.test(text) ? text : mask(text)),
    err: (text) => terminal.err(mask(text)),
  };
}
