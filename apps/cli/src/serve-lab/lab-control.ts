import { createServer, type IncomingMessage } from "node:http";
import type { AddressInfo } from "node:net";
import type { HeldNodeSlot } from "@leaderlab/check/lab";
import { isFromForeignSite } from "@leaderlab/cluster";
import { UsageError } from "../command-line/usage-error.ts";
import { describePlace, type NamedHeldNode } from "./described-place.ts";
import { stateOf } from "./serve-lab-options.ts";

/** The port at which the states of a served lab are changed. */
export interface LabControl extends AsyncDisposable {
  /** `http://127.0.0.1:5172` */
  readonly url: string;
}

/** What the control server needs. */
export interface LabControlOptions {
  /** 0 for a free one. */
  readonly port: number;
  readonly places: readonly NamedHeldNode[];
  /** Called after each change. */
  readonly onChange: (place: NamedHeldNode) => void;
}

interface Reply {
  readonly status: number;
  readonly body: unknown;
}

const maxBodyBytes = 4096;

/**
 * Answers `GET /places`, `GET /places/NAME` and `POST /places/NAME` with `{"state":"LOCKED"}`, which is answered when
 * the node is in that state. Rejects with Node's error (EADDRINUSE …) when the port cannot be had.
 */
export async function startLabControl(options: LabControlOptions): Promise<LabControl> {
  const server = createServer(async (request, response) => {
    const { status, body } = await answer(request, options);
    response.writeHead(status, { "content-type": "application/json" });
    response.end(`${JSON.stringify(body)}\n`);
  });
  await new Promise<void>((resolve, reject) => {
    server.once("error", reject);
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

async function answer(request: IncomingMessage, options: LabControlOptions): Promise<Reply> {
  try {
    if (isFromForeignSite(request.headers)) {
      return refusal(403, "requests from web pages are refused");
    }
    return await act(request, options);
  } catch (error) {
    const isBadRequest = error instanceof UsageError || error instanceof SyntaxError;
    return refusal(
      isBadRequest ? 400 : 500,
      error instanceof Error ? error.message : String(error),
    );
  }
}

async function act(
  request: IncomingMessage,
  { places, onChange }: LabControlOptions,
): Promise<Reply> {
  const { method = "", url = "" } = request;
  const [path, name] = /^\/places(?:\/([\w.-]+))?\/?$/.exec(url) ?? [];
  if (path === undefined) return refusal(404, `there is no ${url}; use /places/NAME`);
  if (name === undefined) {
    return method === "GET"
      ? { status: 200, body: places.map(describePlace) }
      : refusal(405, "/places supports only GET; to change a state, POST to /places/NAME");
  }
  const named = places.find((place) => place.name === name);
  if (named === undefined) {
    return refusal(
      404,
      `there is no ${name}; there are ${places.map((place) => place.name).join(", ")}`,
    );
  }
  if (method === "POST") {
    await changeState(named.place, await bodyOf(request));
    onChange(named);
  } else if (method !== "GET") return refusal(405, `${method} is not supported; use GET or POST`);
  return { status: 200, body: describePlace(named) };
}

async function changeState(place: HeldNodeSlot, body: string): Promise<void> {
  const asked: unknown = JSON.parse(body);
  const state =
    typeof asked === "object" && asked !== null && "state" in asked ? asked.state : undefined;
  if (typeof state !== "string") throw new UsageError('expected a body such as {"state":"LOCKED"}');
  await place.moveTo(stateOf(state));
}

function refusal(status: number, error: string): Reply {
  return { status, body: { error } };
}

async function bodyOf(request: IncomingMessage): Promise<string> {
  let body = "";
  for await (const chunk of request) {
    body += String(chunk);
    if (body.length > maxBodyBytes) throw new UsageError("the body is too large for a state");
  }
  return body;
}
