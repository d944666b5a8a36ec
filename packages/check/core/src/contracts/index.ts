export { proxyContract } from "./proxy-contract.ts";
