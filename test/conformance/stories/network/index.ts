import { defineStory } from "../play-story.ts";
import { closing, hints, peers, views } from "./gossip.ts";
import { offline, restarts } from "./outages.ts";
import { grpc, limits, lists, routes } from "./payments.ts";
import type { Shared } from "./shared.ts";

/** A public channel from alice to bob, and a private one from bob to carol. Nodes go offline. */
export const networkStory = defineStory<Shared>({
  flags: [],
  chapters: { peers, views, hints, limits, routes, lists, grpc, offline, restarts, closing },
});
