import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import express, { type RequestHandler } from "express";
import { protectPage } from "./http/protect-page.ts";
import { serveApp } from "./http/serve-app.ts";

/** The player with its lessons, which runs in the browser. */
export const playerFolder = fileURLToPath(new URL("../../../dist/site", import.meta.url));

/**
 * Serves the player beside a cluster's API: the page knows the API's address, relative to its own, and whether it opens
 * with the running cluster.
 */
export function servePlayer(api: string, opens: "live" | "simulation"): RequestHandler[] {
  const html = readFileSync(join(playerFolder, "index.html"), "utf8").replace(
    "<html ",
    `<html data-api="${api}" data-opens="${opens}" `,
  );
  return [
    (request, response, next) => {
      if (request.path === "/" && request.originalUrl.split("?")[0]?.endsWith("/")) {
        response.type("html").send(html);
      } else next();
    },
    express.static(playerFolder, { cacheControl: false }),
  ];
}

/** A recording on a page of its own. */
export interface RecordingPage extends AsyncDisposable {
  /** `http://127.0.0.1:5171/#file=recording.jsonl` */
  readonly url: string;
}

/** Serves the player with a timeline's file. Rejects with Node's error (EADDRINUSE …) when the port cannot be had. */
export async function startRecordingPage(text: string, port: number): Promise<RecordingPage> {
  const app = express();
  app.disable("x-powered-by");
  app.use(protectPage);
  app.get("/recording.jsonl", (_request, response) => {
    response.type("application/jsonl").send(text);
  });
  app.use(express.static(playerFolder, { cacheControl: false }));
  const served = await serveApp(app, "127.0.0.1", port);
  const url = `http://127.0.0.1:${served.port}/#file=recording.jsonl`;
  return { url, [Symbol.asyncDispose]: served.stop };
}
