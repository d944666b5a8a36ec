import type { ComponentChildren } from "preact";
import { openingPrompt } from "../../src/lessons/opening-prompt.ts";
import { choiceLabel } from "../../src/lessons/prompt.ts";
import { LoadingBar } from "../screens/loading-bar.tsx";
import { Button } from "../ui/button.tsx";
import { classes } from "../ui/classes.ts";
import { focusOnMount } from "../ui/focus-on-mount.ts";
import { Label } from "../ui/label.tsx";

interface LandingProps {
  readonly hasManual: boolean;
  /** The lanes after "now", once the visitor has guessed. */
  readonly future?: ComponentChildren;
  readonly result?: { readonly answer: string; readonly verdict: string } | undefined;
}

const guesses = openingPrompt.choices.map(choiceLabel);
/** Lets the benchmark read when the question was painted. */
const paintTiming = { elementtiming: "first-question" };

/**
 * The course's first question. The build renders it into index.html, so it must not use the browser. Its
 * buttons have no handlers: boot.ts turns `data-press` into key presses, even before page.js has loaded.
 */
export function Landing({ hasManual, future, result }: LandingProps) {
  return (
    <>
      <header class="topbar">
        <a class="brand" href="#seed=1">
          leaderlab
        </a>
        <LoadingBar simulator="unused" />
        <nav class="intro-links">
          <a href="#lessons">The 15-minute course</a>
          <a href="#seed=1">Break a cluster yourself</a>
          {hasManual && (
            <a class="manual" href="manual/">
              Manual
            </a>
          )}
        </nav>
      </header>
      <main class={classes("intro", Boolean(future) && "playing", result && "answered")}>
        <h1 ref={result ? focusOnMount : null} tabIndex={-1} {...paintTiming}>
          <span class="wrong">{result?.answer ?? "Both think they're the leader."}</span>
          {result?.verdict ?? " For how long?"}
        </h1>
        {result ? (
          <p>
            That is how long lnd-1 took to notice and shut down. All that time, both nodes claimed
            the same wallet.
          </p>
        ) : (
          <p>
            Two payment servers share one wallet, so only one may be active. <b>lnd-1</b> lost its
            network link, and <b>lnd-2</b> took over. lnd-1 hasn't noticed.
          </p>
        )}
        <Claimants />
        <div class="intro-lanes" aria-hidden="true">
          <p>
            <b>now</b>
            <span>+20 s</span>
            <span>+40 s</span>
          </p>
          <b>lnd-1</b>
          <span class="led">leader</span>
          <b>lnd-2</b>
          <span class="waited">standby</span>
          <div class="future">{future}</div>
        </div>
        <fieldset aria-label="For how long?">
          {guesses.map((guess, index) => (
            <Button key={guess} data-press={index + 1}>
              {guess} <kbd>{index + 1}</kbd>
            </Button>
          ))}
        </fieldset>
        <footer>
          <Button class="plain" data-press="N">
            Skip the guess
          </Button>
          <a href="#lesson=basics">New to this? Start with the basics</a>
        </footer>
        <Button class="main" data-press="N">
          Why? <kbd>N</kbd>
        </Button>
      </main>
    </>
  );
}

function Claimants() {
  return (
    <div
      class="claimants"
      role="img"
      aria-label="lnd-1 and lnd-2 both say: I'm the leader. Both use one wallet."
    >
      <div class="claimant">
        lnd-1 <q>I'm the leader</q>
      </div>
      <i />
      <svg viewBox="0 0 108 130" aria-hidden="true">
        <rect x="3" y="33" width="102" height="64" rx="10" />
        <path d="M105 52H80a13 13 0 0 0 0 26h25M80 63a2 2 0 1 0 .1 0" />
        <Label x={54} y={124} at="middle" text="one wallet" />
      </svg>
      <i />
      <div class="claimant">
        lnd-2 <q>I'm the leader</q>
      </div>
    </div>
  );
}
