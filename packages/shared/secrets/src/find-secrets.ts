// Each pattern in this file captures a secret in one of its groups. To keep the search linear, a
// repetition is either bounded, or ends where the next match of its pattern could begin.
import type { Range } from "./ranges.ts";
import { ambiguousName, anyName, loginName, plainName } from "./secret-names.ts";

const { raw } = String;

/** Excludes what only refers to a secret: variables, templates, collections and booleans. */
const notReference = raw`(?!\$[\w{(]|[{[\x60]|[|>][-+]?(?:\s|$)|(?:true|false|null)\b)`;
/** Excludes placeholders in an lnd.conf template. lnd itself takes `$` and braces literally. */
const notPlaceholder = raw`(?!\$[{(]|\$[a-z_]+[ \t]*$|\{\{|(?:true|false)\b)`;
/** Excludes a file's path, and a number such as the seed of a simulation. */
const notPathOrNumber = raw`(?!\\?["']?(?:[/.~]|\S{0,200}\.macaroon\b|\d{1,20}(?![\w+/=-])))`;
/** The part of a URL before its password. It excludes IPv6 and the port in `http://host:80/a@b`. */
const urlUser = raw`(?!(?<=https?)://[^\s:/@]{1,256}:\d{1,5}/)://(?!\[)[^\s:/@]{0,256}:(?!\d{1,5}["'],)`;

/** A value in double quotes, in single quotes, or without quotes. */
const value = raw`(?:\\?"${notReference}([^"\n]*[^"\n\\])|'${notReference}([^'\n]+)|${notReference}([^\s"'\\]*[^\s"'\\,;)}\]]))`;
/** What separates a name from its value in an assignment, a JSON object or a shell's default. */
const assignment = raw`\\?["']?[ \t]*(?::-|:=|[=:])[ \t]*`;
/** What separates a flag from its value: spaces, or the boundary between two items of a list. */
const nextArgument = raw`(?:["']?,\s*|["']?\r?\n[ \t]*-[ \t]+|[ \t]+)(?!["']?-)`;
const flag = raw`(?<![\w-])--?(?!no-)[\w.-]{0,40}`;

/** `--bitcoind.rpcpass=…`, `"password": "…"`, `${RPCPASS:-…}` */
const assignedPattern = `${plainName}${assignment}${value}`;
/** The same for prose, where a colon after a bare word is punctuation: "Day pass: gold". */
const assignedInProsePattern = `${plainName}(?![ \\t]*: )${assignment}${value}`;

/** Secrets that follow a name in other notations. */
const namedPatterns = [
  // After a colon, only a long value is a secret: "cannot get macaroon: root key not found" is not.
  raw`${ambiguousName}(?:[ \t]*=|\\?["']?:(?=[ \t]{0,8}\\?["']?[\w+/=-]{16}))[ \t]*(?![ \t])${notPathOrNumber}${value}`,
  // In an lnd.conf, the value is the rest of the line, which may be commented out.
  raw`^[ \t;#]*\w+\.[\w.-]{0,60}${plainName}[ \t]*=[ \t]*${notPlaceholder}(\S(?:[^\r\n]*\S)?)`,
  // A setting or a login that has slipped onto the end of another line of an lnd.conf.
  raw`^\w+\.[\w.-]{1,60}=[^\s=]{1,200}[ \t]{1,8}(?![\s;#])(?=[^\n]{0,300}(?:${plainName}|@))([^\r\n]+)`,
  // `--password …`
  `${flag}${plainName}${nextArgument}${value}`,
  `${flag}${ambiguousName}${nextArgument}${notPathOrNumber}${value}`,
  // A private key in base64 where its file's path belongs. It excludes a node's public key.
  raw`${flag}key(?:[-_]?(?:file|path))?(?:=|${nextArgument})["']?(?![/.~]|0[23][\da-f]{64}\b)([\w+/]{64}(?:[\w+/=\r\n]*[\w+/=])?)`,
  // Directives without an equals sign: a proxy's `X-Api-Key …` header, and a Dockerfile's `ENV RPCPASS …`.
  raw`(?:\bx-[\w-]{0,40}${plainName}|^ENV[ \t]+\w{0,60}${plainName}|insecure-password|\bauth_pass)[ \t]+${value}`,
  raw`authorization\W{1,8}(?:basic|bearer)[ \t\\]+${value}`,
  raw`macaroon\w{0,8}\W{1,8}([0-9a-f]{16,})`,
  // The 12 to 24 words of a seed, in a row or in a list.
  raw`(?:mnemonic|seed(?:[-_ ]?(?:phrase|words))?)(?:[\\"']{0,2} ?[=:]|(?<=-\w{1,20}) )[\s\\"'[]{0,16}((?:[a-z]{3,8}[\s\\"',]{1,16}){11,23}[a-z]{3,8})\b`,
];

/** Secrets that their position in a URL or a command gives away. */
const positionalPatterns = [
  // The user info of a URL or a DSN. A generated password often has an unescaped slash.
  raw`${urlUser}${notReference}((?:(?!://)[^\s"']){1,1024})@`,
  raw`\bpostgres(?:ql)?://[^\s:/@"']{0,256}:${notReference}([^\s"']{1,200})@`,
  // The same after a login of the form `user@server`, as on Azure. It excludes `user@host:5432/`.
  raw`\bpostgres(?:ql)?://[^\s:/@"']{1,256}@[^\s:/@"'[]{1,256}:(?!\d{1,5}[/,?])${notReference}([^\s"']{1,200})@`,
  // A login before an address without a scheme. It excludes an image's tag and digest.
  raw`(?<![^\s="'])\w{1,64}:(?!//)${notReference}([^\s"']{1,200})@(?!sha\d)[\w.-]{1,255}:\d`,
  // The DSN of Go's MySQL driver.
  raw`\w:${notReference}([^\s:]{1,256})@(?:tcp|unix)\(`,
  // curl's `-u user:…`, `--etcd-user root:…`, and HAProxy's `stats auth user:…`
  raw`(?:[\s"']-[a-z]{0,8}u|--user|--${loginName}|stats[ \t]+auth)(?:=|${nextArgument})["']?[^\s:"']{0,200}:(?!\d+\s|//)${value}`,
  // `echo … | lncli unlock --stdin`, and the same with a here-string or a here-document.
  raw`(?<![\w-])(?:echo|printf)(?:[ \t]+(?:-\w+|["']?%s(?:\\n)?["']?)){0,8}[ \t]+(?=[^\n]{1,1024}\|)${value}\\?["']?[ \t]{0,40}\|[^|\n]{0,300}\blncli\b`,
  raw`\blncli\b[^|\n]{0,300}<<<[ \t]*${value}`,
  raw`\blncli\b[^|\n]{0,300}(?<!<)<<-?[ \t]*["']?\w[^\n]{0,300}\n\t*${notReference}([^\r\n]+)`,
];

/** Secrets that can be recognized on their own. */
const shapePatterns = [
  // lnd's macaroons, in hex and in base64.
  raw`(0201036c6e64[\da-f]+|AgEDbG5k[\w+/=%-]+)`,
  // Extended private keys.
  raw`([xyztuv]prv[\da-z]{100,})`,
  // A private key in PEM, and the seed that `lncli create` prints.
  raw`-BEGIN (?:[a-z ]{0,20}PRIVATE KEY|LND CIPHER SEED)-{5,20}\s{0,8}([^-]*[^-\s])`,
  // lnd's error for a misspelled seed word.
  raw`(?<![^])word ([^]+) isn't a part of default word list`,
];

/** Notations in which anything after the name counts, even if it looks like a reference or a word. */
const greedyPatterns = [
  raw`${anyName}(?<!\.macaroon(?=:))["']?[ \t]{0,8}[=:][ \t]{0,8}(?:"((?:\\.|[^"\n\\]){1,1024})"|"([^"\n]{1,1024})"(?!\w)|'((?:\\.|[^'\n\\]){1,1024})'|'([^'\n]{1,1024})'|([^\s&;]+))`,
  raw`pass(?:word)?=(?!(?:"[^"\n]{1,1024}"|'[^'\n]{1,1024}')(?!\w))((?:\\ |\S)+)`,
  // The search ends with a JSON string, so that an address in a later field does not hide those between.
  raw`${urlUser}((?:(?!://|",")\S){1,1024})@`,
  raw`\w:([^\s:]{1,256})@(?:tcp|unix)\(`,
  raw`\b(?:Bearer|Authorization\W{1,4}Basic) ([\w.~+/=-]+)`,
];

const compile = (patterns: readonly string[]) =>
  patterns.map((pattern) => new RegExp(pattern, "dgim"));
const common = compile([...namedPatterns, ...positionalPatterns, ...shapePatterns]);
const patternsByMode = {
  prose: [...compile([assignedInProsePattern]), ...common],
  careful: [...compile([assignedPattern]), ...common],
  greedy: [...compile([assignedPattern, ...greedyPatterns]), ...common],
};

/** Every pattern needs one of these, so most texts are done after a single scan. */
const hint = new RegExp(
  raw`${anyName}|key|user|@|-[a-z]{0,8}u|lncli|0201036c|AgEDbG5k|prv|-BEGIN |^word `,
  "i",
);

/** A fencing token or the seed of a run. Both are numbers that help to read a program's output. */
const harmlessNumber = /^\W{0,8}\d{1,20}\W{0,8}$/;
const numberName = /(?:token|seed)\W{1,20}$/i;

/** Finds the secrets in a text of any format, by their shape and by what is written around them. */
export function findSecrets(text: string, mode: keyof typeof patternsByMode): readonly Range[] {
  if (!hint.test(text)) return [];
  const ranges = patternsByMode[mode].flatMap((pattern) =>
    [...text.matchAll(pattern)].flatMap(({ indices = [] }) =>
      indices.slice(1).filter((range) => range !== undefined),
    ),
  );
  if (mode !== "greedy") return ranges;
  return ranges.filter(
    ([start, end]) =>
      !harmlessNumber.test(text.slice(start, end)) ||
      !numberName.test(text.slice(Math.max(0, start - 32), start)),
  );
}

const assigningArgument = new RegExp(raw`^(?:--env=)?[\w.-]{0,40}${anyName}=(?=.)`, "is");
const secretFlag = new RegExp(raw`^-[\w.-]{0,40}${anyName}$`, "i");
/** Matches `--user name:` up to its password. It excludes a URL, and Docker's `--user 1000:1000`. */
const userArgument = new RegExp(raw`^(?:--(?:user|${loginName})[ =]|-u )[^\s:]*:(?!//|\d*$)`);

/**
 * Returns the range of an argument's secret, which may contain anything: the whole argument after
 * a flag such as `--password`, or the rest of it after `PASSWORD=` or `--user name:`.
 */
export function findSecretArgument(word: string, previousWord = ""): readonly Range[] {
  const prefix = word.startsWith("-") ? "" : `${previousWord} `;
  const user = userArgument.exec(prefix + word)?.[0];
  if (user !== undefined && user.length > prefix.length)
    return [[user.length - prefix.length, word.length]];
  const followsFlag = secretFlag.test(previousWord) && !word.startsWith("--");
  const name = followsFlag ? previousWord : assigningArgument.exec(word)?.[0];
  if (name === undefined) return [];
  const start = followsFlag ? 0 : name.length;
  const isRunSeed = /seed=?$/i.test(name) && harmlessNumber.test(word.slice(start));
  return isRunSeed ? [] : [[start, word.length]];
}
