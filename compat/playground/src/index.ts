export { startLab } from "@leaderlab/lab";
export {
  type ApiServer as Playground,
  type ApiServerOptions as PlaygroundOptions,
  type RecordingPage,
  startApiServer as startPlayground,
  startRecordingPage,
} from "@leaderlab/lab/api";
