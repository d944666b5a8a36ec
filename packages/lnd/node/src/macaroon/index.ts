export { LndError } from "../errors/index.ts";
export { formatPermission, type Permission } from "../permissions/permission.ts";
export { bakeMacaroon, rootKeyBytes } from "./bake.ts";
export { type Macaroon, parseMacaroon, serialiseMacaroon } from "./macaroon.ts";
export { decodeMacaroonId } from "./macaroon-id.ts";
export { addCaveat } from "./signature.ts";
