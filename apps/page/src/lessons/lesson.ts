import { readYaml } from "@leaderlab/cluster-core/formats";
import { spanSchema } from "@leaderlab/cluster-core/time";
import {
  eventPatternSchema,
  expectationSchema,
  scenarioSchema,
} from "@leaderlab/experiments/scenarios";
import { lndStates } from "@leaderlab/lnd-timing";
import * as z from "zod";
import { type Topic, topics } from "../course/curriculum.ts";
import { readChoice } from "./lesson-choices.ts";
import { partNames } from "./shown-parts.ts";

/** One option that a task offers. */
const choiceSchema = z.union([
  z.string(),
  z.int(),
  z.strictObject({
    says: z.string().min(1),
    value: z.unknown(),
    also: z
      .record(z.string(), z.unknown())
      .exactOptional()
      .describe("other settings that this choice needs, keyed by path"),
  }),
]);

const changeSchema = z.union([
  z.strictObject({
    label: z.string().min(1),
    flag: z.string().exactOptional().describe("the lnd flag that this setting corresponds to"),
    choices: z.array(choiceSchema).min(2).max(6),
  }),
  z.strictObject({
    label: z.string().min(1),
    write: z.literal("a command").describe("the reader types a command instead of choosing"),
  }),
]);

/** An expectation about the run, or about a probe in each of lnd's states. */
const lessonExpectationSchema = z.union([
  expectationSchema,
  z.strictObject({
    readyIn: z
      .array(z.enum(lndStates))
      .describe("the exact set of states in which the probe passes"),
  }),
  z.strictObject({
    notLiveIn: z
      .array(z.enum([...lndStates, "hanging"]))
      .describe("states in which the liveness probe must fail"),
  }),
  z.strictObject({
    readyAtOnce: z.int().min(1).describe("the minimum number of nodes ready at the same time"),
    lasts: z
      .tuple([spanSchema, spanSchema])
      .describe("the allowed range for the longest such period"),
  }),
]);

/**
 * A scenario whose probes are shell commands. They are evaluated in a virtual shell, never
 * executed.
 */
const lessonScenarioSchema = scenarioSchema
  .omit({ scenario: true, title: true, about: true, fabrics: true })
  .extend({
    expect: z.array(lessonExpectationSchema).max(100),
    recording: z
      .string()
      .exactOptional()
      .describe("a timeline file next to the lesson, replayed instead of simulating"),
    readiness: z.string().exactOptional().describe("the readiness probe; default: SERVER_ACTIVE"),
    readinessEvery: spanSchema
      .exactOptional()
      .describe("the probe period; if set, one failure marks a node not ready; default: 10s"),
    liveness: z.string().exactOptional().describe("the liveness probe; default: none"),
  });

/** A statement about a run (`says`), with the expectations that make it true (`when`). */
const claimSchema = z.strictObject({
  says: z.string().min(1),
  when: z.array(lessonExpectationSchema).min(1),
});

const questionFields = { stopAt: eventPatternSchema, ask: z.string().min(1) };

/** The question that the reader answers before the run continues. */
const questionSchema = z.union([
  z.strictObject({
    ...questionFields,
    mark: eventPatternSchema.describe("the event whose time the reader guesses"),
    answer: z
      .tuple([spanSchema, spanSchema])
      .describe("the range that the answer must fall in, checked by tests"),
    close: spanSchema.describe("the tolerance within which a guess is correct"),
    guesses: z
      .array(spanSchema)
      .min(2)
      .max(4)
      .exactOptional()
      .describe("the choices offered in presentation mode"),
  }),
  z.strictObject({
    ...questionFields,
    choose: z
      .array(claimSchema)
      .min(2)
      .max(4)
      .describe("the correct choice is the one whose expectations hold"),
  }),
  z.strictObject({
    ...questionFields,
    click: eventPatternSchema.describe("the answer is the node of this event"),
  }),
]);

const taskSchema = z.strictObject({
  ask: z.string().min(1),
  change: z
    .record(z.string(), changeSchema)
    .describe("the changeable settings, keyed by path in the scenario"),
  pass: z.array(z.union([claimSchema, lessonExpectationSchema])).min(1),
  solution: z
    .record(z.string(), z.union([z.string(), z.int()]))
    .describe("choices that meet every goal, checked by tests"),
  result: z
    .string()
    .min(1)
    .exactOptional()
    .describe("the headline of a solved task, which may name the fix"),
  cost: z.string().min(1).exactOptional().describe("the trade-off of the solution"),
  hidesBars: z
    .boolean()
    .exactOptional()
    .describe("leaves out the bars of downtime and split brain, if neither is the point"),
});

const partPattern = new RegExp(`^[\\w-]+(\\.(${partNames.join("|")}))?$`);

/** The parts of the drawing that a sentence names, each with its state. */
const showsSchema = z
  .record(
    z.string(),
    z
      .string()
      .regex(/^[a-z][a-zA-Z]*$/, { error: "must be one word, such as dead or shuttingDown" }),
  )
  .superRefine((shows, context) => {
    for (const part of Object.keys(shows).filter((name) => !partPattern.test(name))) {
      const message = `must be OWNER or OWNER.PART, where PART is one of ${partNames.join(", ")}`;
      context.addIssue({ code: "custom", path: [part], message });
    }
  });

/** A numbered step of the explanation, at which playback waits. */
const momentSchema = z.strictObject({
  at: eventPatternSchema
    .exactOptional()
    .describe("the next such event; default: the previous moment"),
  after: spanSchema.exactOptional().describe("a delay to add to that time"),
  title: z.string().min(1).describe("a few words for the list of moments"),
  text: z.string().default("").describe("one sentence, shown as the headline; default: the title"),
  shows: showsSchema.exactOptional().describe("what the sentence names, which is emphasized"),
  took: z
    .string()
    .min(1)
    .exactOptional()
    .describe("names the time since the previous moment in the sum"),
  verdict: z
    .enum(["here", "midway"])
    .exactOptional()
    .describe(
      "pauses the verdict here, or halfway to the next moment; default: at the last moment",
    ),
});

/** A lesson's own names for parts of the diagram. */
const labelsSchema = z.strictObject({
  clients: z.string().max(12).exactOptional().describe("the box that sends requests"),
  nodes: z.string().exactOptional().describe("the heading above the nodes"),
  notes: z
    .record(z.string(), z.string())
    .exactOptional()
    .describe("a line in a node's box, by node"),
  showsProbe: z.boolean().exactOptional().describe("shows each node's readiness"),
});

/** A lesson's own names for parts of the diagram. */
export type DiagramLabels = z.infer<typeof labelsSchema>;

const lessonSchema = z.strictObject({
  lesson: z.string().regex(/^[a-z0-9-]+$/, { error: "may only contain a-z, 0-9 and -" }),
  topic: z.enum(Object.keys(topics) as Topic[]),
  seed: z.int().min(0).default(1),
  title: z.string().min(1).describe("describes the situation without revealing the answer"),
  idea: z.string().min(1).describe("the takeaway, shown with the verdict"),
  lanes: z.array(z.string()).max(5).exactOptional().describe("the lanes that a phone shows"),
  labels: labelsSchema.exactOptional(),
  scenario: lessonScenarioSchema,
  question: questionSchema,
  moments: z.array(momentSchema).max(8).default([]),
  evidence: z
    .strictObject({ title: z.string().min(1), text: z.string().min(1) })
    .exactOptional()
    .describe("how the result was confirmed outside the simulator"),
  task: taskSchema,
});

type LessonHeader = z.infer<typeof lessonSchema>;

/** The scenario of a lesson. */
export type LessonScenario = z.infer<typeof lessonScenarioSchema>;

/** A lesson: a run with a question and a task. */
export interface Lesson extends LessonHeader {
  /** The Markdown that follows the front matter. */
  readonly text: string;
}

/** What a lesson expects of a run. */
export type LessonExpectation = z.infer<typeof lessonExpectationSchema>;
/** A lesson's question. */
export type Question = LessonHeader["question"];
/** The problem that the reader has to fix. */
export type Task = LessonHeader["task"];

/**
 * Parses a lesson: YAML front matter followed by Markdown. Throws a ScenarioError with the position
 * of each error.
 */
export function readLesson(text: string, name: string): Lesson {
  const lines = text.split(/\r\n|\n|\r/);
  const end = lines.indexOf("---", 1);
  // Replace the opening `---` with a comment, so that line numbers match the file's.
  const header = lines[0] === "---" && end > 0 ? ["#", ...lines.slice(1, end)] : [];
  const lesson = readYaml(lessonSchema, header.join("\n"), name);
  const rest = lines.slice(end + 1).join("\n");
  return { ...lesson, text: rest.trim() };
}

/** Applies the reader's choices, given as labels or as free text, to the lesson's scenario. */
export function changeScenario(
  { scenario, task }: Lesson,
  selections: Readonly<Record<string, string | number>>,
): LessonScenario {
  const updatedScenario = structuredClone(scenario) as Record<string, unknown>;
  for (const [path, label] of Object.entries(selections)) {
    const change = task.change[path];
    if (change === undefined) throw new RangeError(`${path} cannot be changed in this lesson`);
    if ("write" in change) {
      setAtPath(updatedScenario, path.split("."), label);
      continue;
    }
    const choice = change.choices.map(readChoice).find(({ says }) => says === String(label));
    if (choice === undefined) throw new RangeError(`${path} cannot be ${label}`);
    for (const [target, value] of Object.entries({ [path]: choice.value, ...choice.also }))
      setAtPath(updatedScenario, target.split("."), value);
  }
  return lessonScenarioSchema.parse(updatedScenario);
}

function setAtPath(
  content: Record<string, unknown>,
  path: readonly string[],
  value: unknown,
): void {
  const [key = "", ...rest] = path;
  if (rest.length === 0) content[key] = value;
  else {
    content[key] ??= {};
    setAtPath(content[key] as Record<string, unknown>, rest, value);
  }
}
