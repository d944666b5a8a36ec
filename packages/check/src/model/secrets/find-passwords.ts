import type { Range } from "../scripts/syntax.ts";

/** Matches the end of a credential's name, as in `rpcpass`, `POSTGRES_PASSWORD` or `X-Api-Key`. */
const keyPattern =
  "(?:pass?wo?r?d(?:_?[0-9])?|passphrase|rpcpass|(?<![a-z])pass|_pwd?|secret|token|bearer|mnemonic|(?:api|access|secret|private)[-_]?key|rpcauth)";
/**
 * Excludes values that are not literal credentials: variables, templates, collections and booleans.
 */
const notLiteral = String.raw`(?!\$[\w{(]|[{[\x60]|[|>][-+]?(?:\s|$)|(?:true|false|null)\b)`;
/** A value in double quotes, in single quotes, or without quotes. */
const valuePattern = String.raw`(?:\\?"${notLiteral}([^"\n]*[^"\n\\])|'${notLiteral}([^'\n]+)|${notLiteral}([^\s"'\\]*[^\s"'\\,;)}\]]))`;
/** What separates a flag from its value: spaces, or the boundary between two items of a JSON or YAML list. */
const nextArgument = String.raw`(?:["']?,\s*|["']?\r?\n[ \t]*-[ \t]+|[ \t]+)(?!["']?-)`;
/** Excludes placeholders in an lnd.conf template. lnd itself takes `$` and braces literally. */
const notPlaceholder = String.raw`(?!\$[{(]|\$[a-z_]+[ \t]*$|\{\{|(?:true|false)\b)`;

/** Each pattern captures a credential in one of its groups. */
const patterns = [
  // `--bitcoind.rpcpass=…`, `"password": "…"`, `${RPCPASS:-…}`
  String.raw`${keyPattern}\\?["']?[ \t]*(?::-|:=|[=:])[ \t]*${valuePattern}`,
  // In an lnd.conf, the value is the rest of the line, which may be commented out.
  String.raw`^[ \t;#]*\w+\.[\w.-]{0,60}${keyPattern}[ \t]*=[ \t]*${notPlaceholder}(\S(?:[^\r\n]*\S)?)`,
  // `--password …`
  String.raw`(?<![\w-])--?[\w.-]{0,40}${keyPattern}${nextArgument}${valuePattern}`,
  // Directives without an equals sign: a proxy's `X-Api-Key …` header, and a Dockerfile's `ENV RPCPASS …`.
  String.raw`(?:\bx-[\w-]{0,40}${keyPattern}|^ENV[ \t]+\w{0,60}${keyPattern}|insecure-password|\bauth_pass)[ \t]+${valuePattern}`,
  // The user info of a URL or a DSN.
  String.raw`://[^\s:/@"']*:${notLiteral}([^\s/"']{1,200})@`,
  // A generated database password often has an unescaped slash.
  String.raw`\bpostgres(?:ql)?://[^\s:/@"']*:${notLiteral}([^\s"']{1,200})@`,
  // curl's `-u user:…`, and HAProxy's `stats auth user:…`
  String.raw`(?:[\s"']-[a-z]{0,8}u|--user|stats[ \t]+auth)(?:=|${nextArgument})["']?[^\s:"']{0,200}:(?!\d+\s)${valuePattern}`,
  String.raw`authorization\W{1,8}(?:basic|bearer)[ \t\\]+${valuePattern}`,
  String.raw`macaroon\w{0,8}\W{1,8}([0-9a-f]{16,})`,
  // `echo … | lncli unlock --stdin`, and the same with a here-string or a here-document.
  String.raw`\b(?:echo|printf)(?:[ \t]+(?:-\w+|["']?%s(?:\\n)?["']?))*[ \t]+${valuePattern}\\?["']?[ \t]*\|[^|\n]{0,300}\blncli\b`,
  String.raw`\blncli\b[^|\n]{0,300}<<<[ \t]*${valuePattern}`,
  String.raw`\blncli\b[^|\n]{0,300}(?<!<)<<-?[ \t]*["']?\w[^\n]{0,300}\n\t*${notLiteral}([^\r\n]+)`,
].map((pattern) => new RegExp(pattern, "dgim"));

const credentialName = new RegExp(`(?:${keyPattern}|authorization|cookie|macaroon)$`, "i");

/** Returns whether the value of a variable, header or field with this name is a credential. */
export function isCredentialName(name: string): boolean {
  return credentialName.test(name);
}

/**
 * Finds the passwords, tokens and macaroons in a text of any format, based on the surrounding text.
 */
export function findPasswords(text: string): readonly Range[] {
  return patterns.flatMap((pattern) =>
    [...text.matchAll(pattern)].flatMap(({ indices = [] }) =>
      indices.slice(1).filter((range) => range !== undefined),
    ),
  );
}
