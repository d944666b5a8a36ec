export { stubNode } from "./stub-node.ts";
