import type { Request, RequestHandler } from "express";
import { notFound } from "../../messages/refusals.ts";

/** Returns the error for a request that matches no route, or none of a route's `actions`. */
export function unknownRoute({ method, originalUrl }: Request, actions?: readonly string[]): Error {
  const hint = actions === undefined ? "" : `the actions are ${actions.join(", ")}; `;
  const [path] = originalUrl.split("?");
  return notFound(`there is no ${method} ${path}; ${hint}the routes are listed at /openapi.json`);
}

/** Replaces Express's 404 page, which would override the security headers. Only `/api` gets JSON. */
export const rejectUnknownRoute: RequestHandler = (request, response) => {
  const error = unknownRoute(request);
  if (/^\/api(\/|$)/i.test(request.path)) throw error;
  response.status(404).type("text").send(`${error.message}\n`);
};
