import { defineLinkFault } from "../common/link-fault.ts";

/**
 * Silently drops watch events, so a standby does not notice when its predecessor's key is deleted.
 */
export const dropWatchEvents = defineLinkFault({
  kind: "dropWatchEvents",
  fields: {},
  summary: "the events of watches are lost; everything else passes",
  describeEffect: () => "loses the events of watches",
  toxic: () => ({
    readsContent: true,
    openJudge:
      () =>
      ({ content }) =>
        content?.kind === "watchEvents" ? "lose" : "pass",
  }),
});
