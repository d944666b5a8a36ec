import { identifyLndPort } from "../machine/lnd-addresses.ts";
import { mayTrustLnd } from "./certificate-trust.ts";
import { findUnknownGoFlag } from "./parse-flags.ts";
import { notModelled, type ProgramCall, programResult, type ShellProgram } from "./program.ts";

function targetsLnd({ args, machine }: ProgramCall): boolean {
  const address = findAddress(args);
  if (!address) return machine.isAboutLnd;
  return identifyLndPort(address.host, address.port, machine.isAboutLnd) !== undefined;
}

function findAddress(args: readonly string[]) {
  const match = args.map((arg) => /^(?:--?addr=)?([^/]*):(\d+)$/.exec(arg)).find(Boolean);
  return match && { host: match[1] ?? "", port: Number(match[2]) };
}

/** Simulates grpc_health_probe, which always fails because lnd has no health service. */
export const grpcHealthProbe: ShellProgram = async (call) => {
  const { machine } = call;
  if (!targetsLnd(call)) return machine.stubUnknown(call);
  machine.queriedLnd = true;
  const isOpen = await machine.node.connects(machine.node.ports.rpc);
  return isOpen
    ? programResult(3, "", "error: this server does not implement the grpc health protocol\n")
    : programResult(2, "", "connection refused\n");
};

const grpcurlFlags = `insecure plaintext cacert max-time connect-timeout H rpc-header d import-path proto protoset
  emit-defaults`;
const reflectionFailure = programResult(1, "", "server does not support the reflection API\n");
const dialFailure = programResult(1, "", "Failed to dial target host\n");

/** Simulates grpcurl for the State service, which needs no macaroon. */
export const grpcurl: ShellProgram = async (call) => {
  const { machine, args } = call;
  if (!targetsLnd(call)) return machine.stubUnknown(call);
  machine.queriedLnd = true;
  const unknown = findUnknownGoFlag(args, grpcurlFlags);
  if (unknown !== undefined) return notModelled(call, unknown);
  const address = findAddress(args);
  if (address && machine.misses({ ...address, listener: "gRPC" })) return dialFailure;
  const method = args.at(-1) ?? "";
  if (!/^lnrpc\.State[/.]GetState$/.test(method)) {
    return /health/i.test(method)
      ? programResult(76, "", "ERROR:\n  Code: Unimplemented\n")
      : notModelled(call, method);
  }
  // lnd's gRPC port requires TLS, with a self-signed certificate.
  const trustsCertificate =
    args.some((arg) => /^--?(?:insecure|cacert)\b/.test(arg)) ||
    mayTrustLnd(call, address?.host ?? "");
  if (!trustsCertificate || args.some((arg) => /^--?plaintext$/.test(arg))) return dialFailure;
  const request = { isTls: true, method: "GET", path: "/v1/state", headers: [], body: "" };
  const reply = await machine.node.rest(request);
  if (typeof reply === "string") return dialFailure;
  // lnd has no reflection service, so grpcurl needs the definition of the method.
  if (!args.some((arg) => /^--?proto(?:set)?\b/.test(arg))) return reflectionFailure;
  // NON_EXISTING is the enum's zero value, which grpcurl omits by default.
  const isOmitted =
    reply.body.includes("NON_EXISTING") && !args.some((arg) => arg.endsWith("-emit-defaults"));
  const response = isOmitted ? {} : JSON.parse(reply.body);
  return programResult(0, `${JSON.stringify(response, undefined, 2)}\n`);
};
