export { assertRows } from "./assert-rows.ts";
