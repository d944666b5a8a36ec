export { type ApiServer, type ApiServerOptions, startApiServer } from "./api-server.ts";
export { type RecordingPage, startRecordingPage } from "./serve-page.ts";
