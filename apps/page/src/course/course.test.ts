import assert from "node:assert/strict";
import { test } from "node:test";
import {
  corePath,
  describeScore,
  formatScore,
  lessonHash,
  nextOnPath,
  parseScore,
  resolveLessonName,
} from "./curriculum.ts";
import { markTerms, type Term, type TermContext } from "./glossary.ts";
import { listPreviews, previewPageName, renderPreviewPage } from "./share-pages.ts";

test("the path starts at lesson 0, returns to skipped questions, and ends without lesson 0", () => {
  const [basics = "", first = "", second = "", third = ""] = corePath;
  assert.equal(nextOnPath(new Set()), basics);
  assert.equal(nextOnPath(new Set([basics, second]), first), third);
  assert.equal(nextOnPath(new Set([first])), second);
  assert.equal(nextOnPath(new Set(corePath.slice(2)), corePath.at(-1)), first);
  assert.equal(nextOnPath(new Set(corePath.slice(1))), undefined);
});

test("a reader who has only answered the opening question starts at lesson 0", () => {
  assert.equal(nextOnPath(new Set(["two-leaders"])), "basics");
  assert.equal(nextOnPath(new Set(["two-leaders"]), "two-leaders"), "basics");
});

test("a score is up to six binary digits", () => {
  const score = parseScore("101011") ?? [];
  assert.deepEqual([describeScore(score), formatScore(score)], ["4 of 6", "101011"]);
  for (const text of ["", "1010111", "1010112", "10101x"])
    assert.equal(parseScore(text), undefined);
});

test("each term is marked once, the longest first, and never inside a name", () => {
  const seen = new Set<Term>();
  const mark = (text: string) =>
    markTerms(text, seen)
      .map((part) => (part.term ? `[${part.text}]` : part.text))
      .join("");
  assert.equal(
    mark(
      "lnd-1's leader check asks etcd-2 about lnd.conf. Leases expire in etcd, as a lease does.",
    ),
    "lnd-1's [leader check] asks etcd-2 about lnd.conf. [Leases] expire in [etcd], as a lease does.",
  );
  assert.equal(mark("etcd picks the leader"), "etcd picks the [leader]");
});

test("a leader is etcd's in a text about etcd, and wherever the text says so", () => {
  const define = (text: string, context: TermContext) =>
    markTerms(text, new Set(), context).flatMap(({ term }) => term?.name ?? []);
  assert.deepEqual(define("The leader appends it.", "etcd"), ["etcd leader"]);
  assert.deepEqual(define("The leader exits.", "lnd"), ["leader"]);
  assert.deepEqual(define("etcd's leader dies, so a new etcd leader", "lnd"), ["etcd leader"]);
});

test("a preview page has absolute URLs and escaped text, and only a result shows the answer", () => {
  const lesson = { lesson: "three-leaders", title: 'A "b" <c>', question: { ask: "How many?" } };
  const previews = listPreviews([lesson]);
  const render = (hash: string) =>
    renderPreviewPage(hash, previews.get(hash) ?? assert.fail(hash), "https://example.com/a/");
  const question = render("lesson=three-leaders");
  assert.match(question, /og:title" content="A &#34;b&#34; &#60;c&#62;"/);
  assert.match(question, /og:image" content="https:\/\/example.com\/a\/course.png"/);
  assert.match(question, /url=.\/#lesson=three-leaders"/);
  assert.match(render("result=three-leaders"), /a\/three-leaders.png"/);
  assert.match(render("score=101011"), /I got 4 of 6/);
  assert.ok([...previews.keys()].every((hash) => previewPageName(hash) !== undefined));
  assert.equal(previewPageName("seed=1&at=5s"), undefined);
});

test("a shared link to a merged lesson keeps its page, with the preview of its successor", () => {
  const lesson = { lesson: "timed-out", title: "A timeout", question: { ask: "What now?" } };
  assert.equal(listPreviews([lesson]).get("lesson=wrong-second")?.title, "A timeout");
});

test("the link to the etcd outage does not name its answer, and has a preview page", () => {
  const lesson = { lesson: "three-leaders", title: "An outage", question: { ask: "How many?" } };
  const hash = lessonHash(lesson.lesson);
  assert.doesNotMatch(hash, /three/);
  assert.equal(resolveLessonName(hash.replace("lesson=", "")), lesson.lesson);
  assert.equal(listPreviews([lesson]).get(hash)?.title, "An outage");
});
