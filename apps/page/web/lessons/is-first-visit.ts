import { opensLive } from "../screens/host.ts";
import type { LessonProgress } from "./lesson-progress.ts";

/** Whether a URL fragment opens on the course's first question. */
export function isFirstVisit(hash: string, progress: LessonProgress): boolean {
  return hash === "" && !opensLive && progress.isNewReader;
}
