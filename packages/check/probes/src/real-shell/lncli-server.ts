import type { Socket } from "node:net";
import { listenOn } from "@leaderlab/check-held-nodes";
import type { Random } from "@leaderlab/clock";
import { withOneSpace } from "@leaderlab/lncli";
import type { RunLncli } from "../common/run-settings.ts";
import { type LncliTarget, lncliArgv } from "./lncli-argv.ts";
import type { LncliServerAddress } from "./lncli-shim.ts";

export interface LncliCaller extends LncliTarget {
  /** Number of spaces after a colon in JSON output, which varies between builds of lncli. */
  readonly spaces: 1 | 2;
}

/** Answers the lncli calls of running probes, in this process. */
export interface LncliServer {
  register(caller: LncliCaller): LncliServerAddress & { unregister(): void };
  stop(): Promise<void>;
}

const maxRequestBytes = 256 * 1024;

/** Starts the server on a free port of 127.0.0.1. */
export async function startLncliServer(lncli: RunLncli, random: Random): Promise<LncliServer> {
  const callers = new Map<string, LncliCaller>();
  const { port, stop } = await listenOn(0, (socket) => {
    socket.on("end", () => socket.destroy());
    handleConnection(socket, callers, lncli);
    socket.resume();
  });
  return {
    register(caller) {
      const token = Buffer.from(random.nextBytes(16)).toString("hex");
      callers.set(token, caller);
      return { port, token, unregister: () => callers.delete(token) };
    },
    stop,
  };
}

function handleConnection(
  socket: Socket,
  callers: ReadonlyMap<string, LncliCaller>,
  lncli: RunLncli,
): void {
  let buffered = Buffer.alloc(0);
  socket.on("data", function collect(bytes: Buffer) {
    buffered = Buffer.concat([buffered, bytes]);
    if (buffered.length > maxRequestBytes) return void socket.destroy();
    const request = readRequest(buffered);
    if (request === undefined) return;
    socket.off("data", collect);
    socket.resume();
    const caller = callers.get(request.token);
    if (caller === undefined) return void socket.destroy();
    void serve(socket, caller, request, lncli);
  });
}

async function serve(
  socket: Socket,
  caller: LncliCaller,
  { argv, variables }: ShimRequest,
  lncli: RunLncli,
): Promise<void> {
  const disconnected = new AbortController();
  socket.once("close", () => disconnected.abort(new Error("the probe's run has ended")));
  const send = (fd: 1 | 2) => (text: string) => {
    const bytes = Buffer.from(caller.spaces === 2 ? text : withOneSpace(text));
    if (bytes.length > 0 && socket.writable) {
      socket.write(Buffer.concat([Buffer.from(`${fd} ${bytes.length}\n`), bytes]));
    }
  };
  const call = {
    argv: lncliArgv(argv, caller),
    env: variables,
    out: send(1),
    err: send(2),
    signal: disconnected.signal,
  };
  const code = await lncli(call).catch((error: unknown) => {
    call.err(`[lncli] ${error instanceof Error ? error.message : error}\n`);
    return 1;
  });
  if (socket.writable) socket.end(`0 ${code}\n`);
}

interface ShimRequest {
  readonly token: string;
  readonly argv: readonly string[];
  readonly variables: Readonly<Record<string, string>>;
}

/** Parses a request in the format that `bashShim` describes. Returns undefined while it is incomplete. */
function readRequest(bytes: Buffer): ShimRequest | undefined {
  let offset = 0;
  const readLine = () => {
    const end = bytes.indexOf("\n", offset);
    if (end < 0) return undefined;
    const text = bytes.toString("latin1", offset, end);
    offset = end + 1;
    return text;
  };
  const readNumber = () => {
    const text = readLine() ?? "";
    return /^\d{1,7}$/.test(text) ? Number(text) : Number.NaN;
  };
  const readList = () => {
    const texts: string[] = [];
    for (const count = readNumber(); texts.length !== count;) {
      const length = readNumber();
      if (!(offset + length <= bytes.length)) return undefined;
      texts.push(bytes.toString("utf8", offset, offset + length));
      offset += length;
    }
    return texts;
  };
  const token = readLine();
  const argv = readList();
  const pairs = argv && readList();
  if (token === undefined || argv === undefined || pairs === undefined) return undefined;
  const variables = pairs.map((pair) => {
    const equals = pair.indexOf("=");
    return [pair.slice(0, equals), pair.slice(equals + 1)] as const;
  });
  return { token, argv, variables: Object.fromEntries(variables) };
}
