import { once } from "node:events";
import { createServer, type IncomingMessage } from "node:http";
import type { AddressInfo } from "node:net";
import { BodyTooLargeError, readBody } from "@leaderlab/files/streams";
import type { EtcdVersion } from "../model/copy-event.ts";
import type { RaceRecord } from "../schedule/race-record.ts";

const maxBodyBytes = 64 * 1024;
const maxJobLength = 256;

/** The HTTP server behind LAB_WORK, which stands in for the database that a worker writes to. */
export interface ReportServer {
  /** Returns the URL to which this copy reports its work. */
  register(copy: string): string;
  close(): Promise<void>;
}

class InvalidReportError extends Error {
  readonly status: number;

  constructor(status: number, message: string) {
    super(message);
    this.status = status;
  }
}

/**
 * Records each POST as an instant of work. The optional body is JSON such as `{"job": "backup-12:00", "token": 17}`. A
 * stale fencing token is recorded too, and rejected with 409, as a database with fencing would do.
 */
export async function startReportServer(
  record: RaceRecord,
  getEtcdVersion: () => EtcdVersion,
): Promise<ReportServer> {
  const copies = new Set<string>();
  let newestToken = Number.NEGATIVE_INFINITY;
  const handle = async (request: IncomingMessage): Promise<readonly [number, string?]> => {
    // Programs may append a path or a query to the URL.
    const [, copy = ""] = (request.url ?? "").split(/[/?]/);
    if (!copies.has(copy)) throw new InvalidReportError(404, "use the whole URL in LAB_WORK");
    if (request.method !== "POST") throw new InvalidReportError(405, "report work with a POST");
    const report = parseReport(await readReportBody(request));
    record.add(copy, { kind: "seen", ...report, etcd: getEtcdVersion() });
    const { token = newestToken } = report;
    newestToken = Math.max(newestToken, token);
    return token < newestToken ? [409, `token ${token} is older than ${newestToken}\n`] : [204];
  };
  const server = createServer((request, response) => {
    handle(request).then(
      ([status, text]) => response.writeHead(status).end(text),
      (error) => {
        if (!(error instanceof InvalidReportError)) return response.destroy();
        record.rejectedReport ??= error.message;
        return response.writeHead(error.status, { connection: "close" }).end(`${error.message}\n`);
      },
    );
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  server.on("error", (error) => {
    record.rejectedReport ??= error.message;
  });
  const { port } = server.address() as AddressInfo;
  return {
    register(copy) {
      copies.add(copy);
      return `http://127.0.0.1:${port}/${copy}`;
    },
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        server.closeAllConnections();
      }),
  };
}

async function readReportBody(request: IncomingMessage): Promise<string> {
  try {
    return String(await readBody(request.iterator({ destroyOnReturn: false }), maxBodyBytes));
  } catch (error) {
    if (!(error instanceof BodyTooLargeError)) throw error;
    throw new InvalidReportError(413, `keep a report within ${maxBodyBytes} bytes`);
  }
}

function parseReport(body: string): { readonly token?: number; readonly job?: string } {
  if (body.trim() === "") return {};
  let token: unknown;
  let job: unknown;
  try {
    ({ token, job } = JSON.parse(body));
  } catch {
    throw new InvalidReportError(
      400,
      'send an empty body, or JSON such as {"job": "backup-12:00", "token": 17}',
    );
  }
  // etcd's JSON API returns revisions as strings.
  if (typeof token === "string" && /^\d+$/.test(token)) token = Number(token);
  if (token !== undefined && token !== null && !Number.isFinite(token)) {
    throw new InvalidReportError(400, "send the token as a number");
  }
  if (typeof job === "number") job = String(job);
  if (typeof job === "string" && job.length > maxJobLength) {
    throw new InvalidReportError(400, `keep a job's name within ${maxJobLength} characters`);
  }
  return { ...(typeof token === "number" && { token }), ...(typeof job === "string" && { job }) };
}
