import type { SourceText } from "../files/source-text.ts";

/** What the checked files say about the fence of `examples/cluster/fence.sql`. */
export interface Fence {
  /** The logins that are passed to `add_node`. Empty unless the files spell all of them out. */
  readonly logins: readonly string[];
  readonly superusers: readonly string[];
}

/** Searches files of any kind for the fence's SQL. Returns undefined if none has it. */
export function readFence(sources: readonly SourceText[]): Fence | undefined {
  const text = sources
    .flatMap((source) => (mayConcernFence(source.text) ? [source.text] : []))
    .join("\n")
    .replaceAll("\\n", "\n")
    .replace(/^[ \t]*(?:--\s|#).*/gm, "");
  if (!/\blnd_fence\./.test(text)) return undefined;
  const calls = [
    ...text.matchAll(/(?<!FUNCTION |Run: SELECT )lnd_fence\.add_node\((?:'"?([\w-]+)"?'\))?/g),
  ];
  const logins = calls.flatMap(([, login]) => login ?? []);
  const superusers = [
    ...text.matchAll(/\b(?:CREATE|ALTER) (?:USER|ROLE) "?([\w-]+)[^;\n]* SUPERUSER\b/gi),
  ];
  return {
    logins: logins.length === calls.length ? logins : [],
    superusers: superusers.flatMap(([, login]) => login ?? []),
  };
}

/** Returns whether a text may install the fence, or create a login that defeats it. */
export const mayConcernFence = (text: string) => /lnd_fence|superuser/i.test(text);
