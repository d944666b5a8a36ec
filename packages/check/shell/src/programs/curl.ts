import { ProgramFlags } from "./parse-flags.ts";
import {
  markPartialOutput,
  type ProgramCall,
  programResult,
  type ShellProgram,
  succeedUnlessRead,
} from "./program.ts";
import {
  formatHead,
  notModelledRequest,
  parseHeaders,
  parseUrl,
  sendWebRequest,
  type WebOutcome,
} from "./web-request.ts";

const flagsWithValue = `o X H d m w A output request header data max-time connect-timeout write-out cacert cert key retry
  retry-delay retry-max-time noproxy url data-raw data-binary json user-agent`;
const switches = `s S f k i I L N g v 4 silent show-error fail fail-with-body insecure include head location no-buffer
  globoff verbose ipv4 compressed http1.1 http2 no-progress-meter retry-connrefused retry-all-errors tlsv1.2 tlsv1.3`;
const dataFlags = ["d", "data", "data-binary", "json"];

const failures = {
  refused: [7, "Failed to connect: Couldn't connect to server"],
  timeout: [28, "Operation timed out"],
  garbage: [35, "TLS connect error"],
  distrusted: [60, "SSL certificate problem: self-signed certificate"],
} as const;
const maxRetries = 100;

/** Simulates curl for requests to lnd's REST port. */
export const curl: ShellProgram = async (call) => {
  const flags = new ProgramFlags(call.args, flagsWithValue, switches);
  if (flags.has("V", "version", "h", "help")) return succeedUnlessRead(call, "--version");
  const data = await Promise.all(flags.values(...dataFlags).map((text) => readData(call, text)));
  const unknown =
    findUnsupportedUsage(flags) ?? (data.includes(undefined) ? "--data @FILE" : undefined);
  if (unknown !== undefined) return notModelledRequest(call, unknown);
  const url = parseUrl(flags.value("url") ?? flags.rest[0]);
  if (url === undefined) return programResult(3);
  data.push(...flags.values("data-raw"));
  const request = {
    url,
    method: flags.value("X", "request") ?? inferMethod(flags, data.length > 0),
    headers: parseHeaders(flags.values("H", "header")),
    body: data.join("&"),
    trust: flags.has("k", "insecure") ? "any" : { file: flags.value("cacert") },
    limitMs: flags.ms("m", "max-time"),
    connectLimitMs: flags.ms("connect-timeout"),
  } as const;
  let outcome = await sendWebRequest(call, request);
  const retries = Math.min(Number(flags.value("retry") ?? 0), maxRetries);
  for (let retry = 0; retry < retries && isTransient(outcome, flags); retry++) {
    call.machine.time.pass(flags.ms("retry-delay") ?? Math.min(1000 * 2 ** retry, 600_000));
    outcome = await sendWebRequest(call, request);
  }
  return outcome === "not-lnd" ? call.machine.stubUnknown(call) : writeResult(call, flags, outcome);
};

function findUnsupportedUsage(flags: ProgramFlags): string | undefined {
  if (flags.unknown !== undefined) return flags.unknown;
  if (flags.rest.length + flags.values("url").length > 1) return "with several URLs";
  if (flags.values("H", "header").some((line) => line.startsWith("@"))) return "--header @FILE";
  return undefined;
}

/** Resolves `@FILE` and `@-` in the value of `--data`. Returns undefined if the file is not known. */
function readData(call: ProgramCall, text: string) {
  if (text === "@-") return call.stdin;
  return text.startsWith("@") ? call.readFile(text.slice(1)) : text;
}

function inferMethod(flags: ProgramFlags, sendsData: boolean): string {
  return flags.has("I", "head") ? "HEAD" : sendsData ? "POST" : "GET";
}

function isTransient(outcome: WebOutcome, flags: ProgramFlags): boolean {
  if (typeof outcome === "object") return [408, 429, 500, 502, 503, 504].includes(outcome.status);
  if (outcome === "timeout") return true;
  return outcome === "refused" && flags.has("retry-connrefused", "retry-all-errors");
}

async function writeResult(
  call: ProgramCall,
  flags: ProgramFlags,
  outcome: Exclude<WebOutcome, "not-lnd">,
) {
  const reply = typeof outcome === "string" ? undefined : outcome;
  const isHttpFailure = (reply?.status ?? 0) >= 400 && flags.has("f", "fail", "fail-with-body");
  const httpResult: readonly [number, string] = isHttpFailure
    ? [22, `The requested URL returned error: ${reply?.status}`]
    : [0, ""];
  const [exitCode, reason] = typeof outcome === "string" ? failures[outcome] : httpResult;
  const printsBody = reply !== undefined && (!isHttpFailure || flags.has("fail-with-body"));
  const printsHead = flags.has("i", "include", "I", "head");
  const head = printsHead && reply ? `${formatHead(reply).join("\r\n")}\r\n\r\n` : "";
  const body = printsBody ? head + reply.body : "";
  const output = flags.value("o", "output") ?? "-";
  if (output !== "-") await call.writeFile(output, body);
  const code = String(reply?.status ?? 0).padStart(3, "0");
  const writeOut = (flags.value("w", "write-out") ?? "")
    .replace(/%\{(http_code|response_code)\}/g, code)
    .replaceAll("\\n", "\n");
  if (printsHead || flags.has("v", "verbose") || writeOut.includes("%{")) markPartialOutput(call);
  const isQuiet = exitCode === 0 || (flags.has("s", "silent") && !flags.has("S", "show-error"));
  const error = isQuiet ? "" : `curl: (${exitCode}) ${reason}\n`;
  return programResult(exitCode, (output === "-" ? body : "") + writeOut, error);
}
