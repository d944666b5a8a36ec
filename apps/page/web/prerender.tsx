import { renderToString } from "preact-render-to-string";
import { Landing } from "./lessons/landing.tsx";

/** Renders the first question for index.html during the build, so that it paints without page.js. */
export function prerenderLanding(hasManual: boolean): string {
  return renderToString(<Landing hasManual={hasManual} />);
}
