import * as z from "zod";
import { reportTrace } from "../../trace/save-trace.ts";
import { described, object, orNull, text } from "../schemas/json-schema.ts";
import { requireLab } from "./lab-routes.ts";
import { route } from "./route.ts";

/** The routes with which a test in another process explains its failure. */
export const traceRoutes = [
  route("POST /api/trace/mark", {
    summary: "Notes that a test has ended, so that the summaries of later tests leave it out.",
    reply: object({}),
    errors: [409],
    handle({ lab }) {
      requireLab(lab).tracer.mark();
      return {};
    },
  }),
  route("POST /api/trace/save", {
    summary: "Saves the trace of a failed test, returns its summary, and notes its end.",
    body: z.object({
      name: z.string().describe("The test's name, from which the file's is made."),
      durationMs: z
        .number("a number of milliseconds")
        .optional()
        .describe("How long ago the test began. Default 0."),
    }),
    reply: object({
      text: described(text, "What your app and lnd said to each other, and the file's path."),
      path: described(orNull(text), "The file, on the lab's machine. Null if it was not written."),
    }),
    errors: [409],
    handle({ lab }, { name, durationMs = 0 }) {
      const { tracer } = requireLab(lab);
      const trace = tracer.capture();
      const report = reportTrace(trace, name, trace.end.realUnixMs - durationMs);
      tracer.mark();
      return report;
    },
  }),
];
