import { once } from "node:events";
import { request as httpRequest, type IncomingMessage } from "node:http";
import type { Clock } from "@leaderlab/clock";
import { readBody } from "@leaderlab/files/streams";
import {
  CliError,
  type CliOptions,
  type Connection,
  cliHelp,
  readCliOptions,
} from "./cli-options.ts";
import { readCookie } from "./cookie.ts";
import { formatInfo } from "./format-info.ts";
import { formatJson, isJsonObject, type JsonNumber, parseJson } from "./protocol/json.ts";
import { errorCodes } from "./protocol/rpc-error.ts";
import {
  isMethodName,
  listNamedOptions,
  listParameters,
  type Parameter,
} from "./protocol/signatures.ts";

/** The environment of `runBitcoinCli`. */
export interface BitcoinCliDeps {
  readonly clock: Pick<Clock, "now" | "sleep" | "setTimer">;
  /**
   * A connection applies where the command line has no `-rpc…` flag. A function finds the server
   * regardless of those flags, before each attempt, or returns why it is not running.
   */
  readonly defaults: Connection | (() => Promise<Connection | string>);
  out(text: string): void;
  err(text: string): void;
}

const maxResponseBytes = 256 * 1024 * 1024;
const retryMs = 250;

/** An error response. Its code, without the sign, is the exit code. */
class ResponseError extends CliError {
  readonly exitCode: number;

  constructor(error: unknown) {
    const { code: number, message } = error as {
      readonly code?: JsonNumber;
      readonly message?: string;
    };
    const code = Number(number?.text ?? errorCodes.misc);
    const walletHint =
      ' Or for the CLI, specify the "-rpcwallet=<walletname>" option before the command (run "bitcoin-cli -h" for help or "bitcoin-cli listwallets" to see which wallets are currently loaded).';
    super(
      `error code: ${code}\nerror message:\n${message}${code === errorCodes.walletNotSpecified ? walletHint : ""}`,
    );
    this.exitCode = Math.abs(code) % 256 || 1;
  }
}

/** Runs bitcoin-cli and resolves with its exit code. Mirrors: Bitcoin Core CommandLineRPC. */
export async function runBitcoinCli(
  argv: readonly string[],
  deps: BitcoinCliDeps,
): Promise<number> {
  try {
    const options = readCliOptions(argv);
    const result = options.wantsHelp ? cliHelp.trimEnd() : await runCommand(options, deps);
    const text = typeof result === "string" ? result : formatJson(result, 2);
    if (result !== null && text !== "") deps.out(`${text}\n`);
    return 0;
  } catch (error) {
    if (!(error instanceof CliError)) throw error;
    deps.err(`${error.message}\n`);
    return error instanceof ResponseError ? error.exitCode : 1;
  }
}

async function runCommand(options: CliOptions, deps: BitcoinCliDeps): Promise<unknown> {
  const call = (method: string, args: readonly string[], isNamed = false) =>
    callMethod({ method, params: convertArguments(method, args, isNamed) }, options, deps);
  if (options.wantsInfo) return formatInfo(call, options);
  if (!options.generates) {
    const [method, ...args] = options.args;
    if (method === undefined)
      throw new CliError("error: too few parameters (need at least command)");
    return call(method, args, options.isNamed);
  }
  const [count = "1", ...rest] = options.args;
  if (rest.length > 1)
    throw new CliError("error: too many arguments (maximum 2 for nblocks and maxtries)");
  if (count === "0") {
    throw new CliError(
      "error: the first argument (number of blocks to generate, default: 1) must be an integer value greater than zero",
    );
  }
  const address = String(await call("getnewaddress", []));
  return { address, blocks: await call("generatetoaddress", [count, address, ...rest]) };
}

/** Parses the arguments that are not strings as JSON. Mirrors: Bitcoin Core RPCConvertNamedValues. */
function convertArguments(method: string, args: readonly string[], isNamed: boolean): unknown {
  const parameters = isMethodName(method) ? listParameters(method) : [];
  const options = isMethodName(method) ? listNamedOptions(method) : [];
  const convert = (text: string, parameter: Parameter | undefined) => {
    if (parameter === undefined || parameter.type === "string") return text;
    try {
      return parseJson(text);
    } catch {
      throw new CliError(`error: Error parsing JSON: ${text}`);
    }
  };
  const positional: unknown[] = [];
  const named = new Map<string, unknown>();
  for (const text of args) {
    const [, name, value = ""] = (isNamed && /^([^=]*)=(.*)$/s.exec(text)) || [];
    if (name === undefined) positional.push(convert(text, parameters[positional.length]));
    else
      named.set(
        name,
        convert(
          value,
          [...parameters, ...options].find(({ names }) => names.includes(name)),
        ),
      );
  }
  if (!isNamed) return positional;
  return { ...Object.fromEntries(named), ...(positional.length > 0 && { args: positional }) };
}

async function callMethod(
  request: object,
  options: CliOptions,
  { clock, defaults }: BitcoinCliDeps,
): Promise<unknown> {
  const body = formatJson({ ...request, id: 1, jsonrpc: "2.0" });
  const send = (connection: Connection) =>
    post(body, { ...options, ...connection }, clock).catch((error: NodeJS.ErrnoException) => {
      const problem =
        `Could not connect to the server ${new URL(connection.url).host} (${error.code ?? error.message})\n\n` +
        "Make sure that `leaderlab up` is running with --dir or --bitcoind-port, and pass the same --dir or -rpcport here.";
      // Any other failure may have come after the server ran the command.
      if (error.code === "ECONNREFUSED") return problem;
      throw new CliError(`error: ${problem}`);
    });
  const deadline = clock.now() + options.waitMs;
  for (;;) {
    const target =
      typeof defaults === "function" ? await defaults() : options.overrideConnection(defaults);
    const outcome = typeof target === "string" ? target : await send(target);
    if (typeof outcome !== "string") return readResult(outcome, options);
    if (clock.now() >= deadline)
      throw new CliError(
        `error: ${options.waitMs > 0 ? "timeout on transient error: " : ""}${outcome}`,
      );
    await clock.sleep(retryMs);
  }
}

async function post(
  body: string,
  { url, user, password, wallet, timeoutMs }: CliOptions & Connection,
  clock: BitcoinCliDeps["clock"],
) {
  const request = httpRequest(
    `${url}/${wallet === undefined ? "" : `wallet/${encodeURIComponent(wallet)}`}`,
    {
      method: "POST",
      auth: `${user}:${password}`,
      agent: false,
      headers: { "Content-Type": "application/json" },
    },
  );
  const timer = clock.setTimer(timeoutMs, () => request.destroy(new Error("timeout reached")));
  try {
    const [response] = (await once(request.end(body), "response")) as [IncomingMessage];
    // From here on, a failure also ends the response, which `readBody` reports.
    request.on("error", () => {});
    return {
      status: response.statusCode ?? 0,
      text: String(await readBody(response, maxResponseBytes)),
    };
  } finally {
    timer.cancel();
  }
}

function readResult(
  { status, text }: { readonly status: number; readonly text: string },
  { cookiePath }: CliOptions,
): unknown {
  if (status === 401 && cookiePath !== undefined && readCookie(cookiePath) === undefined) {
    throw new CliError(
      `error: Could not locate RPC credentials. No authentication cookie could be found, and RPC password is not set.  See -rpcpassword.  Cookie file: (${cookiePath})`,
    );
  }
  if (status === 401)
    throw new CliError("error: Authorization failed: Incorrect rpcuser or rpcpassword");
  if (status === 503) throw new CliError(`error: Server response: ${text}`);
  // A JSON-RPC error comes with one of these statuses, and is read from the body.
  const mayBeRpcError = [400, 404, 500].includes(status);
  if (status >= 400 && !mayBeRpcError)
    throw new CliError(`error: server returned HTTP error ${status}`);
  let reply: unknown;
  try {
    reply = parseJson(text);
  } catch {
    // Reported below.
  }
  if (!isJsonObject(reply)) throw new CliError("error: couldn't parse reply from server");
  const { result = null, error = null } = reply;
  if (error !== null) throw new ResponseError(error);
  return result;
}
