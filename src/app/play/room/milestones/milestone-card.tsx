import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { getLevelActivity, type Session } from '#session';
import { Message } from '../../messages/message.tsx';
import { findMilestone, type Milestone } from './milestones.ts';
import './milestones.css';

const DISPLAY_MS = 4500;

/** Briefly shows an illustrated card for each milestone. Other components announce the same events. */
export function MilestoneCard({ session }: { readonly session: Session }) {
  const { t } = useTranslation(['app', 'room']);
  const [moment, showNext] = useMilestones(session);
  if (moment === undefined) return null;
  const text =
    moment.kind === 'medal'
      ? { title: t(`medal.${moment.medal}`), body: t('room:moment.medal') }
      : { title: t(`room:moment.${moment.kind}`), body: t(`room:moment.${moment.kind}Body`, moment) };
  return (
    <Message
      key={moment.kind}
      className="moment-card"
      kind="milestone"
      label={text.title}
      subject={{ related: '[data-selection^="node:"], .phase-strip' }}
      durationMs={DISPLAY_MS}
      onDismiss={showNext}
    >
      <Picture milestone={moment} />
      <p className="moment-title">{text.title}</p>
      <p>{text.body}</p>
    </Message>
  );
}

/** Returns the oldest milestone that has not been dismissed, and a function that dismisses it. */
function useMilestones(session: Session) {
  const [milestones, setMilestones] = useState<readonly Milestone[]>([]);
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const add = (next: Milestone) =>
      setMilestones((open) => [...open.filter(({ kind }) => kind !== next.kind), next]);
    const stop = session.subscribe(({ world, events, jump }) => {
      // Submitting a design ends the run even if it earns no medal, and the debrief gives the verdict.
      if (jump || getLevelActivity(session.level).isSubmitted) return;
      const won = events.some((event) => event.type === 'level.ended' && event.data.outcome === 'won');
      const next = findMilestone(world, events);
      if (next !== null) add(next);
      // Computing the report takes a full simulation, so defer it past this frame.
      if (won) timer = setTimeout(() => add({ kind: 'medal', medal: session.report().medal }), 50);
    });
    return () => {
      stop();
      clearTimeout(timer);
    };
  }, [session]);
  return [milestones[0], () => setMilestones((open) => open.slice(1))] as const;
}

function Picture({ milestone }: { readonly milestone: Milestone }) {
  return (
    <svg
      viewBox="0 0 64 48"
      width="96"
      height="72"
      className="moment-picture"
      aria-hidden="true"
      data-medal={milestone.kind === 'medal' ? milestone.medal : undefined}
    >
      {milestone.kind === 'firstMail' && <path d="M8 10h48v28H8z M8 10l24 17 24-17" />}
      {milestone.kind === 'firstFiles' && <path d="M8 8h18l5 6h25v26H8z M8 20h48" />}
      {milestone.kind === 'held' && (
        <>
          <path d="M6 14h18v20H6z M10 19h10 M10 24h10" className="moment-gone" />
          <path d="M40 14h18v20H40z M44 19h10 M44 24h10" />
          <path d="M27 24h9 M32 19l5 5-5 5" />
        </>
      )}
      {milestone.kind === 'unnoticed' && (
        <path d="M32 4l18 6v14c0 10-8 17-18 20-10-3-18-10-18-20V10z M24 24l6 6 11-12" />
      )}
      {milestone.kind === 'medal' && (
        <path d="M24 4l8 14 8-14 M32 44a13 13 0 1 0 0-26 13 13 0 0 0 0 26z M32 24v14 M25 31h14" />
      )}
    </svg>
  );
}
