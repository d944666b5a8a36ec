import type { CheckRule } from "../rule.ts";

/** PROXY006: lnd has no health endpoint other than /v1/state. */
export const unknownPath: CheckRule = {
  id: "PROXY006",
  family: "proxy",
  impact: { consequence: "no-recovery" },
  title: "a check of a path that lnd does not have",
  reason:
    "lnd serves /v1/state but returns 404 for /v1/state/, and for paths such as / and /health. A proxy that gets 404 marks every node down.",
  advice: "Request /v1/state, without a slash at the end.",
  example: {
    wrong: "health_uri /v1/state/",
    right: "health_uri /v1/state",
  },
  check: {
    *pool({ rejections }) {
      for (const { cause, reply, path, position } of rejections) {
        if (cause !== "path") continue;
        yield { message: `lnd returns ${reply} for ${path}: every server is down`, position };
      }
    },
  },
};
