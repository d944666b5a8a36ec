import type { CheckRule } from "../rule.ts";

/** PROXY009: nearly every call needs exactly one macaroon. */
export const missingMacaroon: CheckRule = {
  id: "PROXY009",
  family: "proxy",
  impact: { consequence: "broken-calls" },
  title: "the macaroon does not reach lnd",
  reason:
    "Clients send their macaroon in the header Grpc-Metadata-macaroon over REST, and in the header macaroon over gRPC. lnd refuses a call that has none, or two. A health check of /v1/state needs none, so it keeps passing.",
  advice:
    "Look for a setting that removes that header, adds a second one, or passes on only some headers.",
  example: {
    wrong: "http-request del-header Grpc-Metadata- -m beg",
    right: "http-request del-header Grpc-Metadata-Debug",
  },
  explainsRequirements: ["passes-macaroon"],
  check: {
    *pool({ pool: { macaroonRemoval } }) {
      if (macaroonRemoval === undefined) return;
      const message = `${macaroonRemoval.name} removes the macaroon, so lnd refuses every call that needs one`;
      yield { message, position: macaroonRemoval.position };
    },
  },
};
