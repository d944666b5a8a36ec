import { apiAddress } from "../screens/host.ts";

/** The lab gives up on most operations after 30 s, but a graceful stop waits for lnd's database. */
const commandTimeoutMs = 60_000;

/** A running lab reports its state at once, so one that is silent for this long has stalled. */
export const maxSilenceMs = 5000;

/** What both views say about a lab that accepts connections, but does not reply. */
export const stalledLab = {
  title: "The lab is not answering.",
  advice:
    "Its process is suspended or busy. If you pressed Ctrl-Z in its terminal, run `fg` there.",
};

/** The lab rejected a request or did not reply. `reason` and `code` are set for a payment. */
export class ApiError extends Error {
  override readonly name = "ApiError";
  reason: string | undefined;
  code: string | undefined;
  /** Whether the lab may still have carried out the request. */
  isInterrupted = false;
  /** What to say once the cause is gone. By default, the error then just disappears. */
  aftermath: string | undefined;
  /** Why no reply arrived, if none did. */
  noReply: "timeout" | "disconnected" | undefined;
}

interface ErrorReply {
  readonly error?: string;
  readonly reason?: string;
  readonly code?: string | null;
  readonly isInterrupted?: boolean;
}

/** Sends a request to the lab's API. The method defaults to POST if there is a body, or else GET. */
export async function request<Reply>(
  path: string,
  body?: object,
  method = body ? "POST" : "GET",
): Promise<Reply> {
  const signal = AbortSignal.timeout(method === "GET" ? maxSilenceMs : commandTimeoutMs);
  // The lab words its errors for the page, and not for a terminal.
  const headers = {
    "Leaderlab-Client": "page",
    ...(body && { "Content-Type": "application/json" }),
  };
  const init = { method, headers, signal, ...(body && { body: JSON.stringify(body) }) };
  let response: Response;
  let reply: ErrorReply;
  try {
    response = await fetch(`${apiAddress}${path}`, init);
    reply = await response.json();
  } catch {
    const error = new ApiError("The lab did not reply. Check what it did before you try again.");
    const noReply = signal.aborted ? "timeout" : "disconnected";
    throw Object.assign(error, { noReply, isInterrupted: true });
  }
  if (response.ok) return reply as Reply;
  const error = new ApiError(reply.error ?? `the lab returned ${response.status}`);
  const { reason, code, isInterrupted = false } = reply;
  throw Object.assign(error, { reason, code: code ?? undefined, isInterrupted });
}
