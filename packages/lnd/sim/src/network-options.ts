export type { ChannelOrder } from "./embedded/channel-network.ts";
export {
  maxChannelFee,
  parseChannelOrder,
  peerNameAdvice,
  peerNamePattern,
} from "./embedded/channel-notation.ts";
