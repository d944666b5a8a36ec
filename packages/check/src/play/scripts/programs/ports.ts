import { lndPortOf } from "../lnd-addresses.ts";
import { ProgramFlags } from "./parse-flags.ts";
import { endedWith, type ProgramCall, type ShellProgram } from "./program.ts";

/** How an attempt to connect ends: with 1 when nothing listens. */
async function connect(call: ProgramCall, host: string, port: string) {
  const { machine } = call;
  const found = lndPortOf(host, Number(port), machine.isAboutLnd);
  if (found === undefined) return machine.guess(call);
  machine.asksLnd = true;
  const { node } = machine;
  const isOpen = await node.connects(found === "peers" ? Number(port) : node.ports[found]);
  return endedWith(isOpen ? 0 : 1, "", isOpen ? "" : "Connection refused\n");
}

/** nc, ncat, netcat and telnet: whether one of lnd's ports is open. */
export const nc: ShellProgram = (call) => {
  const flags = new ProgramFlags(call.args, "w i G p s x X wait source");
  const [host = "", port = ""] = flags.rest;
  const [name = "", last = ""] = /^(.*):(\d+)$/.exec(host)?.slice(1) ?? [host, port];
  return connect(call, name, last);
};

/** `/dev/tcp/HOST/PORT`. */
export const connectToPort: ShellProgram = (call) => {
  const [, host = "", port = ""] = /^\/dev\/\w+\/([^/]+)\/(.+)$/.exec(call.args[0] ?? "") ?? [];
  return connect(call, host, port);
};

/** wait-for-it, dockerize and their like: they wait until a port is open, and give up after a while. */
export const waitForPort: ShellProgram = async (call) => {
  const { args, machine } = call;
  const places = [...args.join(" ").matchAll(/([\w.-]+):(\d+)/g)];
  const isLnds = ([, host = "", port]: RegExpExecArray) =>
    lndPortOf(host, Number(port), machine.isAboutLnd) !== undefined;
  const [, host = "", port = ""] = places.find(isLnds) ?? places[0] ?? [];
  const ended = await connect(call, host, port);
  if (ended.exitCode !== 0) machine.time.pass(waitingMs);
  return ended;
};

/** wait-for-it's own limit. */
const waitingMs = 15_000;
