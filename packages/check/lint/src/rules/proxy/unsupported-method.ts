import type { CheckRule } from "../rule.ts";

/** PROXY005: lnd rejects OPTIONS and HEAD. */
export const unsupportedMethod: CheckRule = {
  id: "PROXY005",
  family: "proxy",
  impact: { consequence: "no-recovery" },
  title: "a check with an HTTP method that lnd does not support",
  reason:
    "lnd's REST API supports GET and POST, and returns 501 for OPTIONS and HEAD. HAProxy's `option httpchk` uses OPTIONS by default, so every node is down.",
  advice: "Use GET.",
  example: {
    wrong: "option httpchk",
    right: "option httpchk GET /v1/state",
  },
  check: {
    *pool({ rejections }) {
      for (const { cause, method, path, reply, position } of rejections) {
        if (cause !== "method") continue;
        yield {
          message: `the check requests ${method} ${path}, for which lnd returns ${reply}: every server is down`,
          position,
        };
      }
    },
  },
};
