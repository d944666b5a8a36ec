// This import must come first, because other modules build their schemas as they load.
import "./zod-config.ts";
import { hydrate, render } from "preact";
import { App } from "./app.tsx";
import { createSimulationClient } from "./create-simulation-client.ts";
import { Course } from "./lessons/course.ts";
import { isFirstVisit } from "./lessons/is-first-visit.ts";
import { isSavedPage } from "./screens/save.ts";
import { guardGestures } from "./ui/guard-gestures.ts";

guardGestures();

const root = document.getElementById("app") as HTMLElement;
const simulation = createSimulationClient();
const course = new Course(simulation);
const app = <App simulation={simulation} course={course} />;

// index.html has the first question already, and the visitor may have answered it.
if (!isSavedPage && isFirstVisit(location.hash, course.progress)) hydrate(app, root);
else {
  root.replaceChildren();
  render(app, root);
}
