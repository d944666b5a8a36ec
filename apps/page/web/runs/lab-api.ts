import { program } from "@leaderlab/text";
import { apiAddress } from "../screens/host.ts";
import { toSentence } from "./live-lab.ts";

/** The lab gives up on an operation after 30 s, so this only ends requests to a lab that hangs. */
const timeoutMs = 45_000;

/** The lab rejected a request or did not respond. `reason` and `code` are set for a payment. */
export class ApiError extends Error {
  override readonly name = "ApiError";
  reason: string | undefined;
  code: string | undefined;
}

/** Sends a request to the lab's API. The method defaults to POST if there is a body, or else GET. */
export async function request<Reply>(
  path: string,
  body?: object,
  method = body ? "POST" : "GET",
): Promise<Reply> {
  const headers = { "Content-Type": "application/json" };
  const init = { method, ...(body && { headers, body: JSON.stringify(body) }) };
  let response: Response;
  let reply: { readonly error?: string; readonly reason?: string; readonly code?: string | null };
  try {
    response = await fetch(`${apiAddress}${path}`, {
      ...init,
      signal: AbortSignal.timeout(timeoutMs),
    });
    reply = await response.json();
  } catch {
    throw new ApiError(`The lab is not responding. Start it with “${program} up”.`);
  }
  if (response.ok) return reply as Reply;
  const error = new ApiError(toSentence(reply.error ?? `the lab returned ${response.status}`));
  throw Object.assign(error, { reason: reply.reason, code: reply.code ?? undefined });
}
