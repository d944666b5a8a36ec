export type { ChannelOrder } from "./embedded/channel-network.ts";
export { parseChannelOrder } from "./embedded/channel-notation.ts";
