import { ProgramFlags } from "./parse-flags.ts";
import {
  markPartialOutput,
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
} from "./web-request.ts";

const flagsWithValue =
  "O T t U timeout tries header output-document post-data ca-certificate user-agent waitretry";
const switches =
  "q S 4 quiet server-response spider no-check-certificate no-verbose no-proxy inet4-only";
const exitCodes = { refused: 4, timeout: 4, garbage: 4, distrusted: 5 } as const;

/** Simulates wget for requests to lnd's REST port. */
export const wget: ShellProgram = async (call) => {
  const args = call.args.filter((arg) => arg !== "-nv");
  const flags = new ProgramFlags(args, flagsWithValue, switches);
  if (flags.has("V", "version", "h", "help")) return succeedUnlessRead(call, "--version");
  const unknown = flags.unknown ?? (flags.rest.length > 1 ? "with several URLs" : undefined);
  if (unknown !== undefined) return notModelledRequest(call, unknown);
  const url = parseUrl(flags.rest[0]);
  if (url === undefined) return programResult(1);
  const data = flags.value("post-data");
  const outcome = await sendWebRequest(call, {
    url,
    // With --spider, BusyBox sends GET, and so does GNU wget once lnd has refused HEAD.
    method: data === undefined ? "GET" : "POST",
    headers: parseHeaders(flags.values("header")),
    body: data ?? "",
    trust: flags.has("no-check-certificate") ? "any" : { file: flags.value("ca-certificate") },
    limitMs: flags.ms("T", "timeout"),
  });
  if (outcome === "not-lnd") return call.machine.stubUnknown(call);
  const isQuiet = flags.has("q", "quiet");
  const printsHead = flags.has("S", "server-response");
  // wget's own messages differ between GNU and BusyBox, so only the body is reliable output.
  const printsBody = flags.value("O", "output-document") === "-" && !flags.has("spider");
  if (printsHead || !(isQuiet || printsBody)) markPartialOutput(call);
  if (typeof outcome === "string") {
    return programResult(exitCodes[outcome], "", isQuiet ? "" : `wget: ${outcome}\n`);
  }
  const { status, body } = outcome;
  const head = printsHead ? `  ${formatHead(outcome).join("\n  ")}\n` : "";
  if (status >= 400) return programResult(8, "", `${head}${isQuiet ? "" : `ERROR ${status}\n`}`);
  if (flags.has("spider")) return programResult(0, "", head);
  const output =
    flags.value("O", "output-document") ?? (url.pathname.split("/").at(-1) || "index.html");
  if (output !== "-") await call.writeFile(output, body);
  return programResult(0, output === "-" ? body : "", head);
};
