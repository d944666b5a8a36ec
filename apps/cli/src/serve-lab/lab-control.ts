import { createServer, type IncomingMessage } from "node:http";
import type { AddressInfo } from "node:net";
import type { HeldNodeSlot } from "@leaderlab/check-held-nodes";
import { isFromForeignSite } from "@leaderlab/cluster-faults/links";
import { parseJson, UsageError } from "@leaderlab/options";
import { describeNode, type NamedHeldNode } from "./describe-node.ts";
import { parseState } from "./serve-lab-options.ts";

/** The HTTP server that changes the states of `serve-lab`'s nodes. */
export interface LabControl extends AsyncDisposable {
  /** The control API's URL, such as `http://127.0.0.1:5172`. */
  readonly url: string;
}

/** Options for `startLabControl`. */
export interface LabControlOptions {
  /** 0 picks a free port. */
  readonly port: number;
  readonly nodes: readonly NamedHeldNode[];
  /** Called after a node has changed state. */
  readonly onChange: (node: NamedHeldNode) => void;
}

interface Reply {
  readonly status: number;
  readonly body: unknown;
}

const maxBodyBytes = 4096;

/**
 * Serves `GET /places`, `GET /places/NAME` and `POST /places/NAME`. A POST takes a body such as
 * `{"state":"LOCKED"}` and responds once the node is in that state. Rejects with Node's error if
 * the port is unavailable.
 */
export async function startLabControl(options: LabControlOptions): Promise<LabControl> {
  const server = createServer(async (request, response) => {
    const { status, body } = await handleRequest(request, options);
    response.writeHead(status, { "content-type": "application/json" });
    response.end(`${JSON.stringify(body)}\n`);
  });
  await new Promise<void>((resolve, reject) => {
    // The listener stays, so that a later accept error (EMFILE) does not end the process.
    server.on("error", reject);
    server.listen(options.port, "127.0.0.1", resolve);
  });
  const { port } = server.address() as AddressInfo;
  return {
    url: `http://127.0.0.1:${port}`,
    async [Symbol.asyncDispose]() {
      server.closeAllConnections();
      await new Promise<void>((resolve) => server.close(() => resolve()));
    },
  };
}

async function handleRequest(request: IncomingMessage, options: LabControlOptions): Promise<Reply> {
  try {
    if (isFromForeignSite(request.headers)) {
      return errorReply(403, "requests from web pages are refused");
    }
    return await route(request, options);
  } catch (error) {
    const isBadRequest = error instanceof UsageError || error instanceof SyntaxError;
    return errorReply(
      isBadRequest ? 400 : 500,
      error instanceof Error ? error.message : String(error),
    );
  }
}

async function route(
  request: IncomingMessage,
  { nodes, onChange }: LabControlOptions,
): Promise<Reply> {
  const { method = "", url = "" } = request;
  const [path, name] = /^\/places(?:\/([\w.-]+))?\/?$/.exec(url) ?? [];
  if (path === undefined) return errorReply(404, `unknown path ${url}; use /places/NAME`);
  if (name === undefined) {
    return method === "GET"
      ? { status: 200, body: nodes.map(describeNode) }
      : errorReply(405, "/places supports only GET; to change a state, POST to /places/NAME");
  }
  const found = nodes.find((node) => node.name === name);
  if (found === undefined) {
    return errorReply(
      404,
      `unknown node ${name}; the nodes are ${nodes.map((node) => node.name).join(", ")}`,
    );
  }
  if (method === "POST") {
    await changeState(found.slot, await readBody(request));
    onChange(found);
  } else if (method !== "GET")
    return errorReply(405, `${method} is not supported; use GET or POST`);
  return { status: 200, body: describeNode(found) };
}

async function changeState(slot: HeldNodeSlot, body: string): Promise<void> {
  const parsed: unknown = parseJson(body);
  const state =
    typeof parsed === "object" && parsed !== null && "state" in parsed ? parsed.state : undefined;
  if (typeof state !== "string") throw new UsageError('expected a body such as {"state":"LOCKED"}');
  await slot.moveTo(parseState(state));
}

function errorReply(status: number, error: string): Reply {
  return { status, body: { error } };
}

async function readBody(request: IncomingMessage): Promise<string> {
  let body = "";
  for await (const chunk of request) {
    body += String(chunk);
    if (body.length > maxBodyBytes)
      throw new UsageError(`the request body is too large; the limit is ${maxBodyBytes} bytes`);
  }
  return body;
}
