import { appsStory } from "./apps/index.ts";
import { bugReportsStory } from "./bug-reports/index.ts";
import { channelTypesStory } from "./chain/channel-types.ts";
import { forceClosesStory } from "./chain/force-closes.ts";
import { lifecycleStory } from "./chain/lifecycle.ts";
import { repeatedForwardsStory } from "./chain/repeated-forwards.ts";
import { stuckPaymentsStory } from "./chain/stuck-payments.ts";
import { flagStories } from "./flags/index.ts";
import { invoiceStories } from "./invoice-states/index.ts";
import { mainStory } from "./main/index.ts";
import { networkStory } from "./network/index.ts";
import { offersStory } from "./offers/index.ts";
import { paymentsStory } from "./payments/index.ts";
import type { StoryDefinition } from "./play-story.ts";
import { regtestStories } from "./regtest/index.ts";
import { releaseChangesStory, walletErrorsStory } from "./release-changes/index.ts";
import { reorgsStory } from "./reorgs/index.ts";
import { sequenceStories } from "./sequences/index.ts";
import { storeStories } from "./stores/index.ts";

/** All stories, by the name of their recording in test/data/lnd-stories. */
export const stories: Readonly<Record<string, StoryDefinition>> = {
  main: mainStory,
  apps: appsStory,
  "channel-types": channelTypesStory,
  lifecycle: lifecycleStory,
  "force-closes": forceClosesStory,
  network: networkStory,
  payments: paymentsStory,
  "stuck-payments": stuckPaymentsStory,
  "bug-reports": bugReportsStory,
  "repeated-forwards": repeatedForwardsStory,
  "release-changes": releaseChangesStory,
  "wallet-errors": walletErrorsStory,
  offers: offersStory,
  reorgs: reorgsStory,
  ...invoiceStories,
  ...storeStories,
  ...regtestStories,
  ...flagStories,
  ...sequenceStories,
};
