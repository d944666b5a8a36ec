import { visibleText } from "@leaderlab/text";
import type { RequestHandler } from "express";
import { splitLabId } from "../../folder/lab-id.ts";

/**
 * Serves every route under `/lab-ID` too, and answers 421 Misdirected Request if that ID is another
 * lab's. A request without an ID is meant for whichever lab has the port.
 */
export function requireLabId(ownId: string | undefined, dir: string | undefined): RequestHandler {
  const lab = dir === undefined ? "another lab" : `the lab in ${visibleText(dir)}`;
  const error = `the lab that this URL names is not running here, and ${lab} now has its port. Start your lab, and load its .env again.`;
  return (request, response, next) => {
    const { id, url } = splitLabId(request.url);
    if (id === undefined) return next();
    if (id !== ownId) return void response.status(421).json({ error });
    request.url = url.replace(/^\/*/, "/");
    next();
  };
}
