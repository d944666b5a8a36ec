export type { Lnd, LndOptions } from "./lnd.ts";
export { startLnd } from "./start-lnd.ts";
export {
  type Network,
  type NetworkOptions,
  type StartNetworkOptions,
  startNetwork,
} from "./start-network.ts";
