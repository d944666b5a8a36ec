export { type Relay, startRelay } from "./relay.ts";
export type { Address } from "./relayed-connection.ts";
export { startStandaloneLink } from "./standalone-link.ts";
