export { toNodeVariables } from "./host/node-variables.ts";
export { OwnFiles } from "./host/own-files.ts";
export { ForeignFilesError, protectRealFiles } from "./host/protect-real-files.ts";
export { macaroonFiles } from "./macaroon/macaroon-files.ts";
export { isMacaroon } from "./macaroon/recognize-macaroon.ts";
