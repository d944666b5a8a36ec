import { program } from "@leaderlab/text";
import { basicsLesson, parseScore } from "../src/course/curriculum.ts";
import { openingLesson } from "../src/course/opening-lesson.ts";
import { readQuestionLink } from "../src/lessons/custom-question.ts";
import { readRunLink } from "../src/your-cluster/cluster-link.ts";
import { DevelopScreen } from "./develop/develop-screen.tsx";
import { BasicsScreen } from "./lessons/basics-screen.tsx";
import type { Course } from "./lessons/course.ts";
import { CourseScreen } from "./lessons/course-screen.tsx";
import { IntroScreen } from "./lessons/intro-screen.tsx";
import { isFirstVisit } from "./lessons/is-first-visit.ts";
import { LessonScreen } from "./lessons/lesson-screen.tsx";
import { LinkedQuestionScreen, QuestionScreen } from "./lessons/question-screen.tsx";
import type { Teaser } from "./lessons/teaser.tsx";
import { LiveScreen } from "./playground/live-screen.tsx";
import { FileScreen } from "./runs/file-screen.tsx";
import type { SimulatedRun } from "./runs/simulated-run.ts";
import { SimulationScreen } from "./runs/simulation-screen.tsx";
import { ErrorScreen } from "./screens/error-screen.tsx";
import { apiAddress, liveHash, opensLive } from "./screens/host.ts";
import { savedQuestion, savedTimeline } from "./screens/save.ts";
import { RecordedRunScreen } from "./your-cluster/recorded-run.tsx";
import { YourClusterScreen } from "./your-cluster/your-cluster-screen.tsx";

/** What the page was asked to open: a URL fragment, unless one of the other fields is set. */
export interface Visit {
  /** Counts up, so that opening the same fragment again starts its screen over. */
  readonly number: number;
  readonly hash: string;
  readonly file?: File;
  readonly teaser?: Teaser;
  readonly error?: string;
}

interface RouteProps {
  readonly visit: Visit;
  readonly course: Course;
  readonly simulatedRun: SimulatedRun;
  readonly onOpen: (target: Partial<Visit>) => void;
}

/** What the views that need a lab say on a static host. */
const noLabAdvice = new Map([
  ["#develop", `The Develop view needs a running lab. Start one with: ${program} up --dir .lab`],
  ["#live", `The Live view needs a running lab. Start one with: ${program} up`],
]);

/** Chooses the screen for a visit. */
export function Route({ visit, course, simulatedRun, onOpen }: RouteProps) {
  const { number: key, file, teaser, error } = visit;
  const hash = visit.hash === "" && opensLive ? liveHash : visit.hash;
  const [, kind, name = ""] = /^#(\w+)=(.{0,100})/.exec(hash) ?? [];
  if (error !== undefined) return <ErrorScreen message={error} />;
  const recording = file ?? savedTimeline ?? /^#file=([\w.-]+)$/.exec(hash)?.[1];
  if (recording !== undefined) return <FileScreen key={key} file={recording} />;
  if (savedQuestion !== undefined) return <QuestionScreen key={key} question={savedQuestion} />;
  if (/^#cluster(&|$)/.test(hash)) {
    const link = readRunLink(hash);
    return link ? (
      <RecordedRunScreen key={key} link={link} />
    ) : (
      <YourClusterScreen key={key} hash={hash} />
    );
  }
  if (kind === "lesson" && name === basicsLesson.lesson)
    return <BasicsScreen key={key} progress={course.progress} />;
  if (kind === "lesson" || kind === "result")
    return (
      <LessonScreen
        key={key}
        course={course}
        name={name}
        showsAnswer={kind === "result"}
        teaser={teaser}
      />
    );
  if (isFirstVisit(hash, course.progress)) {
    const explain = (teaser: Teaser) => {
      history.pushState(null, "", `#lesson=${openingLesson}`);
      onOpen({ teaser });
    };
    return <IntroScreen key={key} course={course} onExplain={explain} />;
  }
  const isCourseHome = hash === "" || hash === "#lessons" || kind === "score";
  if (isCourseHome)
    return <CourseScreen key={key} course={course} friendsScore={parseScore(name)} />;
  const advice = apiAddress === undefined ? noLabAdvice.get(hash) : undefined;
  if (advice !== undefined) return <ErrorScreen message={advice} />;
  if (hash === "#develop") return <DevelopScreen key={key} />;
  if (hash === "#live") return <LiveScreen key={key} />;
  const question = readQuestionLink(hash);
  if (question !== undefined) return <LinkedQuestionScreen key={key} question={question} />;
  // It has no key, so that its open forms outlast a new cluster.
  return <SimulationScreen run={simulatedRun} visit={visit} />;
}
