import type { SourceText } from "../files/source-text.ts";
import { stripSqlComments } from "./sql-comments.ts";

/** What the checked files say about the fence of `examples/cluster/fence.sql`. */
export interface Fence {
  /** The logins that are passed to `add_node`. Undefined unless all of them are literals. */
  readonly logins: readonly string[] | undefined;
  readonly superusers: readonly string[];
}

/** Matches a statement that makes a login a superuser. With `psql -c`, it may end without a semicolon. */
const superuserStatement =
  /\b(?:CREATE|ALTER) (?:USER|ROLE) "?([\w-]{1,63})(?:(?!(?:CREATE|ALTER) )[^;]){0,500}\sSUPERUSER\b(?![:=])/gi;

/** Matches a call of `add_node` and any literal login, but not its definition or a message about it. */
const addNodeCall =
  /(?<!(?:FUNCTION |Run: SELECT )lnd_fence\.)\badd_node"?\s*\(\s*(?:'"?([\w-]+)"?'\s*\))?/gi;

/** Searches files of any kind for the fence's SQL, outside comments. Returns undefined if none has it. */
export function readFence(sources: readonly SourceText[]): Fence | undefined {
  const text = sources
    .flatMap((source) => (mayConcernFence(source.text) ? [stripSqlComments(source)] : []))
    .join("\n");
  if (!/\blnd_fence\./.test(text)) return undefined;
  const calls = [...text.matchAll(addNodeCall)];
  const logins = calls.flatMap(([, login]) => login ?? []);
  const superusers = [...text.matchAll(superuserStatement)];
  return {
    logins: logins.length === calls.length ? logins : undefined,
    superusers: superusers.flatMap(([, login]) => login ?? []),
  };
}

/** Returns whether a text may install the fence, or create a login that defeats it. */
export const mayConcernFence = (text: string) => /lnd_fence|superuser/i.test(text);
