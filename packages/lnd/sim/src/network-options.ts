export { parseChannelOrder } from "./embedded/channel-notation.ts";
export type { ChannelOrder } from "./embedded/lab-network.ts";
