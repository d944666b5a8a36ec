import { codedError, goError } from "./error-definition.ts";

/** Errors of RPC middleware. From the source of v0.21, not observed. */
export const middlewareErrors = {
  middlewareDisabled: goError("RPC middleware not enabled in config"),
  middlewareSilent: codedError("DEADLINE_EXCEEDED", "context deadline exceeded"),
  middlewareNoMessage: goError("error receiving initial middleware registration message: EOF"),
  middlewareNotRegistering: goError("invalid initial middleware registration message"),
  middlewareName: goError("invalid middleware name, use descriptive name of at least 5 characters"),
  middlewareBothModes: goError("cannot set read-only and custom caveat name at the same time"),
  middlewareNoMode: goError(
    "need to set either custom caveat name of at least 5 characters or read-only mode",
  ),
  middlewareNameTaken: goError(
    (name: string) =>
      `error registering middleware: a middleware with the name '${name}' is already registered`,
  ),
  middlewareCaveatTaken: goError(
    (caveat: string, name: string) =>
      "error registering middleware: a middleware is already registered for the custom caveat " +
      `name '${caveat}': ${name}`,
  ),
  middlewareMandatory: goError(
    (name: string) =>
      `mandatory middleware '${name}' is currently not registered, not allowing any RPC calls`,
  ),
  middlewareTimeout: goError("intercept timeout reached"),
  middlewareQuit: goError("interceptor RPC client quit"),
  middlewareMessage: goError("unknown middleware message: <nil>"),
} as const;
