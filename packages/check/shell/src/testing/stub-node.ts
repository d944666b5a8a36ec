import type { HttpReply, HttpRequest, SimulatedNode } from "@leaderlab/check-held-nodes";
import type { HeldState } from "@leaderlab/check-model";

/** A node with fixed responses that records its calls. */
export interface StubNode extends SimulatedNode {
  readonly requests: HttpRequest[];
  readonly commands: (readonly string[])[];
}

/** Creates a node that answers every request with its state, unless another reply is given. */
export function stubNode(state: HeldState = "SERVER_ACTIVE", reply?: HttpReply): StubNode {
  const isUp = state !== "nothing-listening";
  const requests: HttpRequest[] = [];
  const commands: (readonly string[])[] = [];
  const toBytes = (text: string) => new TextEncoder().encode(text);
  return {
    state,
    requests,
    commands,
    ports: { rest: 8080, rpc: 10_009 },
    files: new Map([
      ["/root/.lnd/tls.cert", toBytes("CERT")],
      ["/root/.lnd/data/admin.macaroon", toBytes("\x02m")],
    ]),
    connects: (port) =>
      isUp && (port === 8080 || port === 10_009 || (port === 9735 && state === "SERVER_ACTIVE")),
    async rest(request) {
      requests.push(request);
      const stateReply = { status: 200, headers: [], body: `{"state":"${state}"}` };
      return reply ?? (isUp ? stateReply : "refused");
    },
    async lncli(argv, { spaces }) {
      commands.push(argv);
      const stdout = isUp ? `{"state":${" ".repeat(spaces)}"${state}"}\n` : "";
      return { exitCode: Number(!isUp), stdout, stderr: "" };
    },
  };
}
