import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import express, { type RequestHandler } from "express";
import { handleError } from "./http/handle-error.ts";
import { securityHeaders } from "./http/security-headers.ts";
import { serveApp } from "./http/serve-app.ts";

/** The folder of the built web page. */
const pageFolder = fileURLToPath(new URL("../../../../../dist/site", import.meta.url));

/** Serves the web page alongside a cluster's API. `apiUrl` is relative to the page. */
export function servePage(
  apiUrl: string,
  initialView: "live" | "develop" | "simulation",
): RequestHandler[] {
  const opens = initialView === "simulation" ? initialView : "live";
  const readHtml = () =>
    readFileSync(join(pageFolder, "index.html"), "utf8").replace(
      "<html ",
      `<html data-api="${apiUrl}" data-opens="${opens}" data-view="${initialView}" `,
    );
  return [
    (request, response, next) => {
      // Under a mount path such as /learn, `express.static` first redirects to the trailing slash.
      const canResolveAssets =
        request.baseUrl === "" || request.originalUrl.split("?")[0]?.endsWith("/");
      if (request.path === "/" && canResolveAssets) {
        response.type("html").send(readHtml());
      } else next();
    },
    express.static(pageFolder, { cacheControl: false }),
  ];
}

/** A web server that shows one recording. */
export interface RecordingPage extends AsyncDisposable {
  /** The page's URL, such as `http://127.0.0.1:5171/#file=recording.jsonl`. */
  readonly url: string;
}

/**
 * Serves the web page with a recorded timeline, which it calls `name`. Rejects with Node's error (such as EADDRINUSE) if
 * it cannot listen.
 */
export async function startRecordingPage(
  text: string,
  name: string,
  port: number,
): Promise<RecordingPage> {
  const app = express();
  app.disable("x-powered-by");
  app.use(securityHeaders);
  app.get("/recording.jsonl", (_request, response) => {
    response.set("Leaderlab-File-Name", encodeURIComponent(name.toWellFormed()));
    response.type("application/jsonl").send(text);
  });
  app.use(express.static(pageFolder, { cacheControl: false }));
  app.use(handleError);
  const server = await serveApp(app, "127.0.0.1", port);
  const url = `http://127.0.0.1:${server.port}/#file=recording.jsonl`;
  return { url, [Symbol.asyncDispose]: server.stop };
}
