import type { ChannelRef } from "../story.ts";

export interface Shared {
  ab: ChannelRef;
  bc: ChannelRef;
  /** A second channel between alice and bob, which bob opens. */
  ba: ChannelRef;
}

/** lnd puts the change output at a random position. */
export const anyPosition = {
  ignore: ["output_index", "outpoint", "dest_addresses", "change_output_index"],
};
