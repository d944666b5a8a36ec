import type { Router } from "@leaderlab/rpc";

/**
 * A router that is created when it is first used: most processes of a simulation are never called, and a router with
 * lnd's services is a large part of their start.
 */
export function createLazyRouter(create: () => Router): Router {
  let created: Router | undefined;
  const router = () => {
    created ??= create();
    return created;
  };
  return {
    get endpoints() {
      return router().endpoints;
    },
    get view() {
      return router().view;
    },
    answerUnary: (endpoint, request, call) => router().answerUnary(endpoint, request, call),
    answerServerStream: (endpoint, request, call) =>
      router().answerServerStream(endpoint, request, call),
    answerClientStream: (endpoint, requests, call) =>
      router().answerClientStream(endpoint, requests, call),
    answerBidi: (endpoint, requests, call) => router().answerBidi(endpoint, requests, call),
    converse: (endpoint, call) => router().converse(endpoint, call),
    admit: (call) => router().admit(call),
    refuseUnknown: (path) => router().refuseUnknown(path),
    refusalOf: (thrown, call) => router().refusalOf(thrown, call),
  };
}
