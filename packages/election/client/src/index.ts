export { DialBackoff, longestReconnectMs } from "./dial-backoff.ts";
