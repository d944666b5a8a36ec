export { startCounterpartyApi } from "./counterparty-api.ts";
export { type RecordingPage, startRecordingPage } from "./player-page.ts";
export { type Playground, type PlaygroundOptions, startPlayground } from "./playground.ts";
export type {
  ClosedChannel,
  CloseOptions,
  LabControl,
  LabStatus,
  NodeChanges,
  NodeDetails,
  RemovedPeer,
} from "./routes/lab-control.ts";
