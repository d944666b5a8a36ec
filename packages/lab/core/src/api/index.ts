export { startApiServer } from "./api-server.ts";
export { startRecordingPage } from "./serve-page.ts";
