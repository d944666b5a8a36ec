import { type IncomingHttpHeaders, type RequestOptions, request } from "node:http";

/** A complete HTTP response. The body is decoded as Latin-1. */
export interface HttpReply {
  readonly status: number | undefined;
  readonly headers: IncomingHttpHeaders;
  readonly body: string;
}

/** Sends a request such as `GET /health` with its target unchanged. After an upgrade the connection is closed. */
export function sendHttpRequest(
  endpoint: string,
  line: string,
  { body = "", ...options }: RequestOptions & { readonly body?: string } = {},
): Promise<HttpReply> {
  const [method, path] = line.split(" ");
  return new Promise((resolve, reject) => {
    request(endpoint, { method, path, agent: false, ...options }, async (response) => {
      let text = "";
      for await (const chunk of response.setEncoding("latin1")) text += chunk;
      resolve({ status: response.statusCode, headers: response.headers, body: text });
    })
      .on("upgrade", ({ statusCode: status, headers }, socket) => {
        socket.destroy();
        resolve({ status, headers, body: "" });
      })
      .on("error", reject)
      .end(body);
  });
}
