import type { Range } from "../scripts/syntax.ts";

/** The end of a name whose value is a credential: `rpcpass`, `POSTGRES_PASSWORD`, `X-Api-Key`. */
const key =
  "(?:password|passwd|passphrase|rpcpass|(?<![a-z])pass|_pwd?|secret|token|(?:api|access|secret|private)[-_]?key|rpcauth)";
/** Rules out what only refers to a credential, or is none: a variable, a template, a collection, a boolean. */
const notLiteral = String.raw`(?!\$[\w{(]|[{[\x60]|[|>][-+]?(?:\s|$)|(?:true|false|null)\b)`;
/** A value in double quotes, in single quotes, or without quotes. */
const value = String.raw`(?:\\?"${notLiteral}([^"\n]*[^"\n\\])|'${notLiteral}([^'\n]+)|${notLiteral}([^\s"'\\]*[^\s"'\\,;)}\]]))`;

/** Each pattern captures a credential in one of its groups. */
const patterns = [
  // `--bitcoind.rpcpass=…`, `"password": "…"`, `${RPCPASS:-…}`
  String.raw`${key}\\?["']?[ \t]*(?::-|:=|[=:])[ \t]*${value}`,
  // In an lnd.conf, the value is the rest of the line.
  String.raw`^[ \t]*\w+\.[\w.-]{0,60}${key}[ \t]*=[ \t]*${notLiteral}([^\r\n]*\S)`,
  // `--password …`, and HAProxy's `insecure-password …`
  String.raw`(?:(?<![\w-])--?[\w.-]{0,40}${key}|insecure-password)[ \t]+(?!-)${value}`,
  // The user info of a URL or a DSN.
  String.raw`://[^\s:/@"']*:${notLiteral}([^\s/"']{1,200})@`,
  // curl's `-u user:…`, and HAProxy's `stats auth user:…`
  String.raw`(?:\s-[a-z]{0,8}u|--user|stats[ \t]+auth)[ \t=]+["']?[^\s:"']{0,200}:(?!\d+\s)${value}`,
  String.raw`authorization\W{1,8}(?:basic|bearer)[ \t\\]+${value}`,
  String.raw`macaroon\w{0,8}\W{1,8}([0-9a-f]{16,})`,
  // `echo … | lncli unlock --stdin`, and the same with a here-string.
  String.raw`\b(?:echo|printf)(?:[ \t]+(?:-\w+|["']?%s(?:\\n)?["']?))*[ \t]+${value}\\?["']?[ \t]*\|[^|\n]{0,300}\blncli\b`,
  String.raw`\blncli\b[^|\n]{0,300}<<<[ \t]*${value}`,
].map((pattern) => new RegExp(pattern, "dgim"));

const credentialName = new RegExp(`(?:${key}|authorization|cookie|macaroon)$`, "i");

/** Returns whether the value of a variable, header or field with this name is a credential. */
export function isCredentialName(name: string): boolean {
  return credentialName.test(name);
}

/** Finds the passwords, tokens and macaroons in a text of any format, by what is written around them. */
export function findPasswords(text: string): readonly Range[] {
  return patterns.flatMap((pattern) =>
    [...text.matchAll(pattern)].flatMap(({ indices = [] }) =>
      indices.slice(1).filter((range) => range !== undefined),
    ),
  );
}
