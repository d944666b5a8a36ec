import { lndPortOf } from "../lnd-addresses.ts";
import { endedWith, type ProgramCall, type ShellProgram } from "./program.ts";

/** Whether a call asks lnd's gRPC port, or none by name. */
function asksLnd({ args, machine }: ProgramCall): boolean {
  const address = args.map((arg) => /^(?:--?addr=)?([^/]*):(\d+)$/.exec(arg)).find(Boolean);
  if (!address) return machine.isAboutLnd;
  return lndPortOf(address[1] ?? "", Number(address[2]), machine.isAboutLnd) !== undefined;
}

/** grpc_health_probe: lnd has no health service. */
export const grpcHealthProbe: ShellProgram = async (call) => {
  const { machine } = call;
  if (!asksLnd(call)) return machine.guess(call);
  machine.asksLnd = true;
  const isOpen = await machine.node.connects(machine.node.ports.rpc);
  return isOpen
    ? endedWith(3, "", "error: this server does not implement the grpc health protocol\n")
    : endedWith(2, "", "connection refused\n");
};

const notReached = endedWith(1, "", "Failed to dial target host\n");

/** grpcurl: the state service needs no macaroon; its answer is JSON with a blank after the colon. */
export const grpcurl: ShellProgram = async (call) => {
  const { machine, args } = call;
  if (!asksLnd(call)) return machine.guess(call);
  machine.asksLnd = true;
  const method = args.at(-1) ?? "";
  if (!/^lnrpc\.State[/.]GetState$/.test(method)) {
    return /health/i.test(method)
      ? endedWith(76, "", "ERROR:\n  Code: Unimplemented\n")
      : machine.guess(call);
  }
  // lnd's gRPC port speaks only TLS, with a certificate that lnd has signed itself.
  const isTrusting = args.some((arg) => /^--?(?:insecure|cacert)\b/.test(arg));
  if (!isTrusting || args.some((arg) => /^--?plaintext$/.test(arg))) return notReached;
  const request = { isTls: true, method: "GET", path: "/v1/state", headers: [], body: "" };
  const reply = await machine.node.rest(request);
  if (typeof reply === "string") return notReached;
  return endedWith(0, `${JSON.stringify(JSON.parse(reply.body), undefined, 2)}\n`);
};
