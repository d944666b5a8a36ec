import { findListener } from "@leaderlab/check-model";
import { identifyLndPort } from "../machine/lnd-addresses.ts";
import { findUnknownGoFlag, ProgramFlags, parseDurationMs } from "./parse-flags.ts";
import {
  markPartialOutput,
  notModelled,
  type ProgramCall,
  programResult,
  type ShellProgram,
} from "./program.ts";

const refused = programResult(1, "", "Connection refused\n");
const portNames = { gRPC: "rpc", REST: "rest", peers: "peers" } as const;

/**
 * Simulates a TCP connect, and exits with 1 if nothing listens. `unknown` is an unsupported flag,
 * if any.
 */
async function connect(call: ProgramCall, host: string, port: string, unknown?: string) {
  const { machine } = call;
  if (unknown === undefined && machine.misses({ host, port: Number(port), listener: undefined }))
    return refused;
  const openPorts = machine.getPortsAt(host);
  const listener = openPorts && findListener(openPorts, Number(port));
  const portName = listener
    ? portNames[listener]
    : identifyLndPort(host, Number(port), machine.isAboutLnd);
  if (portName === undefined) return machine.stubUnknown(call);
  machine.queriedLnd = true;
  if (unknown !== undefined) return notModelled(call, unknown);
  const { node } = machine;
  const isOpen = await node.connects(portName === "peers" ? Number(port) : node.ports[portName]);
  return isOpen ? programResult(0) : refused;
}

/** Simulates nc, ncat, netcat and telnet as port checks. */
export const nc: ShellProgram = (call) => {
  const flags = new ProgramFlags(call.args, "w G q wait", "z v n N 4 verbose");
  // The value of an unknown flag counts as an operand, so take the last two.
  const [host = "", port = ""] = flags.rest.slice(-2);
  const [targetHost = "", targetPort = ""] = /^(.*):(\d+)$/.exec(host)?.slice(1) ?? [host, port];
  // Output differs between implementations of nc, and so does telnet's exit code.
  if (flags.has("v", "verbose") || !flags.has("z")) markPartialOutput(call);
  const isTelnetTested = call.name === "telnet" && call.machine.use.isTested;
  return connect(call, targetHost, targetPort, isTelnetTested ? "exit code" : flags.unknown);
};

/** Simulates a redirection to `/dev/tcp/HOST/PORT`. */
export const connectToPort: ShellProgram = (call) => {
  const [, host = "", port = ""] = /^\/dev\/\w+\/([^/]+)\/(.+)$/.exec(call.args[0] ?? "") ?? [];
  return connect(call, host, port);
};

/** Returns a wait tool's own arguments, with wait-for-it's `-h HOST -p PORT` written as `HOST:PORT`. */
export function readWaitArguments(args: readonly string[]): readonly string[] {
  const own = args.includes("--") ? args.slice(0, args.indexOf("--")) : args;
  const text = own.join(" ");
  const [host, port] = [/(?:^| )(?:-h |--host[= ])(\S+)/, /(?:^| )(?:-p |--port[= ])(\S+)/].map(
    (flag) => flag.exec(text),
  );
  if (!host || !port) return own;
  const others = text.replace(host[0], "").replace(port[0], "").match(/\S+/g) ?? [];
  return [`${host[1]}:${port[1]}`, ...others];
}

/** Simulates wait-for-it, dockerize and similar tools, which wait for a port until a timeout. */
export const waitForPort: ShellProgram = async (call) => {
  const { machine } = call;
  const args = readWaitArguments(call.args);
  const addresses = [...args.join(" ").matchAll(/([\w.-]+):(\d+)/g)];
  const isLndAddress = ([, host = "", port]: RegExpExecArray) =>
    identifyLndPort(host, Number(port), machine.isAboutLnd) !== undefined;
  const [address = "", host = "", port = ""] = addresses.find(isLndAddress) ?? addresses[0] ?? [];
  const isHttp = args.some((arg) => /https?(?:-get)?:/.test(arg) && arg.includes(address));
  const unknown = isHttp
    ? "with a URL"
    : findUnknownGoFlag(args, "t timeout q quiet s strict wait");
  const result = await connect(call, host, port, unknown);
  if (result.exitCode !== 0 && unknown === undefined)
    machine.time.pass(getWaitTimeoutMs(call.name, args));
  return result;
};

/** Returns how long a tool waits for a port. wait-on counts in milliseconds, and 0 means forever. */
function getWaitTimeoutMs(name: string, args: readonly string[]): number {
  const defaultTimeout = name === "wait-on" ? "0" : name === "dockerize" ? "10s" : "15s";
  const [, text = defaultTimeout] = /(?:^| )--?t(?:imeout)?[ =](\S+)/.exec(args.join(" ")) ?? [];
  const ms = name === "wait-on" && /^\d+$/.test(text) ? Number(text) : parseDurationMs(text);
  return ms || Number.POSITIVE_INFINITY;
}
