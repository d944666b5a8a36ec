import assert from "node:assert/strict";
import { Readable } from "node:stream";
import { text } from "node:stream/consumers";
import { pipeline } from "node:stream/promises";
import { after, mock } from "node:test";
import { interceptRequests } from "./fake-lab.ts";
import { runAt } from "./fake-terminal.ts";

/** Returns the response to the `count`th request of a command, or undefined to drop the connection. */
type Responder = (count: number) => Response | undefined;

/** Serves a fake lab for the rest of the test file. Each command chooses its replies. */
export async function startScriptedLab() {
  /** The fake lab of the command that is running. */
  let current: { readonly respond: Responder; readonly requests: string[] };

  /** Replaces the fake lab, and returns the list that records its requests. */
  function serve(reply: object): readonly string[] {
    const respond = typeof reply === "function" ? (reply as Responder) : () => Response.json(reply);
    current = { respond, requests: [] };
    return current.requests;
  }

  const stopIntercepting = await interceptRequests(mock, async (request, outgoing) => {
    const { respond, requests } = current;
    const { method, url = "", headers } = request;
    const body = await text(request);
    assert.equal(headers["content-type"], body ? "application/json" : undefined);
    requests.push(`${method} ${url.replace("http://lab/api/", "")} ${body}`.trim());
    const response = respond(requests.length);
    if (response === undefined) return void outgoing.destroy();
    outgoing.writeHead(response.status, [...response.headers].flat());
    // The command hangs up on a response that is too large.
    await pipeline(Readable.from(response.body ?? []), outgoing).catch(() => {});
  });
  after(stopIntercepting);

  /** Runs a command for a lab that answers every request with this JSON, or as this function does. */
  async function lab(line: string, reply: object = {}, api: string | null = "http://lab/") {
    const requests = serve(reply);
    const env = api === null ? {} : { LEADERLAB_API: api };
    return { ...(await runAt(line.split(" "), { env })), requests };
  }

  return { lab, serve };
}
