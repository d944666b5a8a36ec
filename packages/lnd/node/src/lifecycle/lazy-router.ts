import type { Router } from "@leaderlab/rpc";

/**
 * Returns a router that is created on first use. Most nodes in a simulation are never called, and
 * building lnd's services would be a large part of their startup time.
 */
export function createLazyRouter(create: () => Router): Router {
  let instance: Router | undefined;
  const router = () => {
    instance ??= create();
    return instance;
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
