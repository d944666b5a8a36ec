import type { Request, RequestHandler } from "express";
import { NotFoundError } from "./not-found-error.ts";

/** Returns the error for a request that matches no route, or none of a route's `actions`. */
export function unknownRoute(
  { method, originalUrl }: Request,
  actions?: readonly string[],
): NotFoundError {
  const hint = actions === undefined ? "" : `the actions are ${actions.join(", ")}; `;
  const [path] = originalUrl.split("?");
  return new NotFoundError(
    `there is no ${method} ${path}; ${hint}the routes are listed at /openapi.json`,
  );
}

/** Replaces Express's 404 page, which would override the security headers. Only `/api` gets JSON. */
export const rejectUnknownRoute: RequestHandler = (request, response) => {
  const error = unknownRoute(request);
  if (/^\/api(\/|$)/i.test(request.path)) throw error;
  response.status(404).type("text").send(`${error.message}\n`);
};
