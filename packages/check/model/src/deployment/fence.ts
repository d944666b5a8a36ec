import type { SourceText } from "../files/source-text.ts";
import { stripSqlComments } from "./sql-comments.ts";

/** What the checked files say about the fence of `examples/cluster/fence.sql`. */
export interface Fence {
  /** The logins that are passed to `add_node`. Undefined if any of them is computed in an unknown way. */
  readonly logins: readonly string[] | undefined;
  readonly superusers: readonly string[];
  /** The version of `fence.sql`. Undefined if that file is not among them. */
  readonly version: number | undefined;
  /** The names of the fence's SQL files that a ConfigMap contains, but that no checked file mentions. */
  readonly unusedFiles: readonly string[];
}

/** Matches a statement that makes a login a superuser. With `psql -c`, it may end without a semicolon. */
const superuserStatement =
  /\b(?:CREATE|ALTER) (?:USER|ROLE) "?([\w-]{1,63})(?:(?!(?:CREATE|ALTER) )[^;]){0,500}\sSUPERUSER\b(?![:=])/gi;

/** Matches a call of `add_node` and any literal login, but not its definition or a message about it. */
const addNodeCall =
  /(?<!(?:FUNCTION |Run: SELECT )lnd_fence\.)\badd_node"?\s*\(\s*(?:'"?([\w-]+)"?'\s*\))?/gi;

/** Matches the call of `add_node` in a generated manifest, and captures the prefix of its logins. */
const generatedCall =
  /quote_ident\('([\w-]*)' \|\| n\) AS login FROM generate_series\(0, :replicas - 1\) AS n;[^;]{0,400}add_node\(login::regrole\)/g;
/** Matches the number of those logins. A ConfigMap's value is a string, unlike a workload's `replicas`. */
const generatedCount = /^ +replicas: ["'](\d{1,3})["']/gm;

/** Searches files of any kind for the fence's SQL, outside comments. Returns undefined if none has it. */
export function readFence(sources: readonly SourceText[]): Fence | undefined {
  const text = sources
    .flatMap((source) => (mayConcernFence(source.text) ? [stripSqlComments(source)] : []))
    .join("\n");
  if (!/\blnd_fence\./.test(text)) return undefined;
  const calls = [...text.matchAll(addNodeCall)];
  const literals = calls.flatMap(([, login]) => login ?? []);
  const generated = listGeneratedLogins(text, sources);
  const isKnown = literals.length + generated.length === calls.length;
  const superusers = [...text.matchAll(superuserStatement)];
  return {
    logins: isKnown ? [...literals, ...generated.flat()] : undefined,
    superusers: superusers.flatMap(([, login]) => login ?? []),
    version: readVersion(text),
    unusedFiles: listUnusedFiles(sources),
  };
}

/** Returns the highest version that the SQL installs. Version 1 has no function that names it. */
function readVersion(sql: string): number | undefined {
  const named = sql.matchAll(/FUNCTION lnd_fence\.version\(\)[^;]{0,80} RETURN (\d+)/g);
  const versions = Array.from(named, ([, version]) => Number(version));
  if (versions.length > 0) return Math.max(...versions);
  return sql.includes("FUNCTION lnd_fence.take_over") ? 1 : undefined;
}

/** Lists the logins of each generated manifest. If their counts differ, it takes the highest. */
function listGeneratedLogins(sql: string, sources: readonly SourceText[]): readonly string[][] {
  const counts = sources.flatMap(({ text }) => [...text.matchAll(generatedCount)]);
  if (counts.length === 0) return [];
  const length = counts.reduce((most, [, count]) => Math.max(most, Number(count)), 0);
  return [...sql.matchAll(generatedCall)].map(([, prefix]) =>
    Array.from({ length }, (_, ordinal) => `${prefix}${ordinal}`),
  );
}

function listUnusedFiles(sources: readonly SourceText[]): readonly string[] {
  if (!sources.some(({ text }) => text.includes(".sql:"))) return [];
  const split = sources.map(({ text }) => splitEmbeddedSql(text));
  const names = new Set(split.flatMap(({ fenceFiles }) => fenceFiles));
  const rest = split.map((item) => item.rest).join("\n");
  // Postgres's image runs every file in /docker-entrypoint-initdb.d.
  if (names.size === 0 || /initdb\.d|\*\.sql/.test(rest)) return [];
  return [...names].filter((name) => !rest.includes(name));
}

/**
 * Splits a manifest into the SQL files that it embeds and the rest. Returns the names of the files
 * that concern the fence, and the rest without its comments.
 */
function splitEmbeddedSql(text: string) {
  const fenceFiles: string[] = [];
  const rest: string[] = [];
  let file: { readonly name: string; readonly indent: number } | undefined;
  for (const line of text.split("\n")) {
    const indent = line.search(/\S/);
    if (indent < 0) continue;
    if (file !== undefined && indent > file.indent) {
      if (line.includes("lnd_fence.")) fenceFiles.push(file.name);
      continue;
    }
    const name = /^ +([\w.-]+\.sql): *[|>]/.exec(line)?.[1];
    file = name === undefined ? undefined : { name, indent };
    if (name === undefined && line[indent] !== "#") rest.push(line);
  }
  return { fenceFiles, rest: rest.join("\n") };
}

/** Returns whether a text may install the fence, or create a login that defeats it. */
export const mayConcernFence = (text: string) => /lnd_fence|superuser/i.test(text);
