import {
  buildQuestion,
  maxSentenceLength,
  questionTopics,
  writeQuestionLink,
} from "../../src/lessons/custom-question.ts";
import { copyLink, flashConfirmation, isLoopback } from "../dom/copy-link.ts";
import { make, type PageChild, part } from "../dom/elements.ts";
import type { PlayerView } from "./player-view.ts";
import { savePage } from "./save.ts";
import type { Screen } from "./screen.ts";

const loopbackWarning =
  "A link to this address works only on your computer. One HTML file works for anyone, without a server.";

/**
 * Handles "Copy link". On a loopback address, which others cannot open, it offers to save a file
 * instead.
 */
export async function shareScreen(
  { link = "", question }: Screen,
  { player, ttlMs }: PlayerView,
): Promise<void> {
  if (!isLoopback || player.events.length === 0)
    return flashConfirmation(part("copy-link"), await copyLink(link));
  const save = () => savePage(question ?? { events: player.events, ttlMs });
  showDialog("Share this", ...drawShareOptions(save, () => link));
}

/**
 * Handles "Turn this into a quiz". It only offers the questions that the run answers after the
 * cursor.
 */
export function makeQuestion({ link }: Screen, { player, ttlMs }: PlayerView): void {
  player.setPlaying(false);
  const run = {
    events: [...player.knownEvents],
    nowMs: player.knownMs,
    stopMs: Math.round(player.cursorMs),
    ttlMs,
  };
  const topics = [...questionTopics].filter(([topic]) =>
    buildQuestion({ topic, sentence: "" }, run),
  );
  const title = "Turn this into a quiz";
  if (topics.length === 0) {
    const advice =
      "Nothing happens after this moment. Break something, or go back on the timeline to before the cluster recovers.";
    showDialog(title, make("p", {}, advice));
    return;
  }
  const lastAction = player.actions.findLast(({ event }) => event.atMs <= run.stopMs);
  const sentence = make<HTMLInputElement>("input", {
    maxlength: maxSentenceLength,
    value: lastAction && `${lastAction.caption}.`,
  });
  const topic = make<HTMLSelectElement>(
    "select",
    {},
    ...topics.map(([value, { ask }]) => make("option", { value }, ask)),
  );
  const readQuestionForm = () => ({ topic: topic.value, sentence: sentence.value.trim() });
  showDialog(
    title,
    make("p", { class: "quiet" }, "The quiz opens paused at this moment and asks for a guess."),
    make("label", {}, "What has happened, in one sentence", sentence),
    make("label", {}, "Your question", topic),
    ...drawShareOptions(
      () => savePage(buildQuestion(readQuestionForm(), run) ?? run),
      link === undefined ? undefined : () => writeQuestionLink(link, readQuestionForm()),
    ),
  );
}

/**
 * Draws the buttons for saving a file and copying a link. The link comes first unless the page is
 * on a loopback address. Live and recorded runs have no link.
 */
function drawShareOptions(
  save: () => Promise<void>,
  link: (() => string) | undefined,
): readonly PageChild[] {
  const button = (caption: string, isMain: boolean, run: () => Promise<string>) => {
    const onclick = async ({ target }: Event) => flashConfirmation(target as Element, await run());
    return make(
      "button",
      { type: "button", class: isMain && "main", "aria-live": "polite", onclick },
      caption,
    );
  };
  const file = button("Save one HTML file", isLoopback || link === undefined, () =>
    save().then(
      () => "Saved",
      () => "Couldn't save: the server isn't responding",
    ),
  );
  if (link === undefined) return [file];
  const copy = button(isLoopback ? "Copy the link anyway" : "Copy the link", !isLoopback, () =>
    copyLink(link()),
  );
  return isLoopback ? [make("p", {}, loopbackWarning), file, copy] : [copy, file];
}

function showDialog(title: string, ...content: readonly PageChild[]): void {
  const dialog: HTMLDialogElement = make(
    "dialog",
    { class: "share", "aria-label": title, onclose: () => dialog.remove() },
    make("h2", {}, title),
    ...content,
    make("button", { type: "button", class: "plain", onclick: () => dialog.close() }, "Close"),
  );
  document.body.appendChild(dialog).showModal();
}
