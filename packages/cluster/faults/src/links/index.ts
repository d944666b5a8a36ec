export { isFromForeignSite } from "./foreign-site.ts";
export { Link } from "./link.ts";
export { LinkRegistry } from "./link-registry.ts";
export { type Relay, startRelay } from "./relay.ts";
export type { Address } from "./relayed-connection.ts";
export { createLinkOnlyTargets, startStandaloneLink } from "./standalone-link.ts";
