import { useContext } from "preact/hooks";
import type { LinkView } from "../../../src/mechanism/drawing/link-parts.ts";
import type { Packet } from "../../../src/mechanism/drawing/live-parts.ts";
import type { LndDrawing, NodeRow } from "../../../src/mechanism/drawing/view-drawing.ts";
import type { FailoverStep } from "../../../src/playground/failover-story.ts";
import { Button } from "../../ui/button.tsx";
import { classes } from "../../ui/classes.ts";
import { asSelectable, type DiagramControls } from "../diagram-controls.ts";
import { LinkButton, MemberBox } from "./boxes.tsx";
import { ElectionKeys } from "./election-keys.tsx";
import { Gauge, TimerRing } from "./gauges.tsx";
import { Probe } from "./probe.tsx";
import { MomentContext, ShownPart } from "./shown-part.tsx";
import { Watchdog } from "./watchdog.tsx";

export interface RowsProps extends DiagramControls {
  readonly drawing: LndDrawing;
  readonly steps?: readonly FailoverStep[] | undefined;
  readonly isPlaying: boolean;
}

/** One node: its traffic and probe, its box, its link and key in etcd, and its writes. */
export function Row({ row, drawing, steps, isPlaying, ...controls }: RowsProps & { row: NodeRow }) {
  const { box, wallet, session, leaderCheck, link, member, keys, request, probe, write } = row;
  const name = box.shows;
  const findStep = (part: FailoverStep["part"]) =>
    steps?.find((step) => step.node === name && step.part === part)?.number;
  return (
    <div class={classes("mechanism-row", row.isMinor && "minor")} data-connection={link?.states[0]}>
      {drawing.clients && (
        <div class="route">
          {request ? (
            <ShownPart part={request} class="traffic" aria-hidden="true">
              <span>{request.text || null}</span>
              <PacketDot packet={request.packet} isPlaying={isPlaying} />
            </ShownPart>
          ) : (
            <div class="traffic is-unused" />
          )}
          {probe && <Probe part={probe} />}
        </div>
      )}
      <ShownPart
        {...asSelectable(name, controls)}
        part={box}
        inner={[row.watchdog, wallet, row.channelCopy, session, leaderCheck]}
        class="node-box"
        data-node={name}
        data-look={box.look}
        data-step={findStep("process")}
      >
        <Role row={row} />
        <ShownPart as="span" part={row.channelCopy} class="entry channel-copy" />
        {session && <Gauge label="Session" part={session} isOptional />}
        {leaderCheck && <TimerRing part={leaderCheck} isOptional />}
      </ShownPart>
      {link && <LinkToEtcd link={link} isPlaying={isPlaying} />}
      {link && controls.onLink && box.look !== "dead" && (
        <LinkButton
          link={{ ends: [name, "etcd"], isPartitioned: link.states.includes("partitioned") }}
          onLink={controls.onLink}
        />
      )}
      {member && <MemberBox part={member} controls={controls} />}
      {keys.length > 0 && (
        <ElectionKeys row={row} election={drawing.election} step={findStep("key")} />
      )}
      {controls.onWrite && row.canWriteLate && (
        <Button
          class="try-write"
          aria-label={`Try a write on ${name}`}
          onClick={({ currentTarget }) => {
            currentTarget.parentElement?.querySelector<HTMLElement>(".node-box")?.focus();
            controls.onWrite?.(name);
          }}
        >
          Try a write
        </Button>
      )}
      <ShownPart part={write} class="traffic write" aria-hidden="true">
        <span>{write?.text || null}</span>
      </ShownPart>
    </div>
  );
}

function Role({ row: { box, wallet, watchdog } }: { row: NodeRow }) {
  const name = <strong>{box.shows}</strong>;
  return (
    <div class="role">
      {watchdog ? (
        <span class="guarded-name">
          {name} <Watchdog part={watchdog} />
        </span>
      ) : (
        name
      )}
      <span class="role-name">{box.text}</span>
      {box.note && <code>{box.note}</code>}
      <ShownPart as="code" part={wallet} class="wallet-state" />
    </div>
  );
}

function PacketDot({ packet, isPlaying }: { packet: Packet | undefined; isPlaying: boolean }) {
  if (packet === undefined) return null;
  // A new key replaces the element, which starts its animation.
  const { sentMs, state } = packet;
  return <i key={sentMs} class={classes("packet", !isPlaying && "is-still")} data-result={state} />;
}

function LinkToEtcd({ link, isPlaying }: { link: LinkView; isPlaying: boolean }) {
  const { shows } = useContext(MomentContext);
  const { keepAlives, backoff, watch } = link;
  // A working link needs a caption only while a sentence is about it.
  const isCaptioned = link.shows in shows && link.states.includes("connected");
  const caption = isCaptioned ? "connected" : link.text;
  return (
    <ShownPart
      part={link}
      inner={[keepAlives, backoff, watch]}
      class="etcd-link"
      isOptional
      aria-hidden="true"
    >
      <div class="line">
        <PacketDot packet={link.packet} isPlaying={isPlaying} />
      </div>
      <ShownPart part={keepAlives} class="keep-alives" isOptional>
        {keepAlives?.marks.map(({ sentMs, time, state }) => (
          <div key={sentMs} data-result={state}>
            <span>{time}</span>
            <span>{state}</span>
            <svg viewBox="0 0 14 14" aria-hidden="true">
              <path
                d={["lost", "refused"].includes(state) ? "M2 2l10 10M12 2L2 12" : "M2 2l10 5-10 5z"}
              />
            </svg>
          </div>
        ))}
      </ShownPart>
      <div class="link-status">
        {backoff ? (
          <TimerRing part={backoff} isOptional />
        ) : (
          caption !== "" && <span>{caption}</span>
        )}
        <ShownPart as="span" part={watch} class="watch" />
      </div>
    </ShownPart>
  );
}
