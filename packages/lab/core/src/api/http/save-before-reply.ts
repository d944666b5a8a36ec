import type { RequestHandler } from "express";

/**
 * Holds back each JSON response until `save` has finished, so that no crash can undo what a client
 * was told. If saving fails, the response becomes a 507 Insufficient Storage.
 */
export function saveBeforeReply(save: () => Promise<void> | undefined): RequestHandler {
  return (_request, response, next) => {
    const send = response.json.bind(response);
    response.json = (body) => {
      const saved = save();
      if (saved === undefined) return send(body);
      const sendFailure = ({ message }: Error) => {
        response.status(507);
        send({ error: `the lab cannot be saved: ${message}` });
      };
      saved.then(() => void send(body), sendFailure).catch(next);
      return response;
    };
    next();
  };
}
