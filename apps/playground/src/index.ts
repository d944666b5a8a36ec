export { type RecordingPage, startRecordingPage } from "./player-page.ts";
export { type Playground, type PlaygroundOptions, startPlayground } from "./playground.ts";
export { startLab } from "./start-lab.ts";
