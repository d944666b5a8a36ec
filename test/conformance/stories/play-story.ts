import type { Step } from "./recording.ts";
import { Story } from "./story.ts";
import type { StoryNetwork } from "./story-network.ts";

export interface StoryDefinition {
  /** The lnd flags of every node. */
  readonly flags: readonly string[];
  /** Whether it needs bitcoind, and whether it needs the nodes too. Default: btcd and the nodes. */
  readonly programs?: "bitcoind" | "bitcoind and lnd";
  /** Plays the story and resolves with its masked steps. */
  play(network: StoryNetwork): Promise<readonly Step[]>;
}

/** Defines a story. Its chapters run in order, and pass values on through one `Shared` object. */
export function defineStory<Shared>(definition: {
  readonly flags: readonly string[];
  readonly programs?: "bitcoind and lnd";
  /** The block height at which the first chapter begins. Default: 200. */
  readonly startHeight?: number;
  readonly chapters: Readonly<Record<string, (story: Story, shared: Shared) => Promise<void>>>;
}): StoryDefinition {
  return {
    flags: definition.flags,
    ...(definition.programs && { programs: definition.programs }),
    async play(network) {
      const story = new Story(network);
      const shared = {} as Shared;
      await story.begin(definition.startHeight);
      for (const [name, chapter] of Object.entries(definition.chapters)) {
        story.chapter = name;
        await chapter(story, shared);
      }
      return story.finish();
    },
  };
}
