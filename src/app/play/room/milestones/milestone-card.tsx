import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { isChallenge, type Session } from '#session';
import { findMilestone, type Milestone } from './milestones.ts';
import './milestones.css';

const DISPLAY_MS = 4500;

/**
 * Briefly shows an illustrated card when the trainee reaches a milestone. The card ignores the pointer and
 * takes no focus. It is hidden from screen readers because other components announce the same event.
 */
export function MilestoneCard({ session }: { readonly session: Session }) {
  const { t } = useTranslation(['app', 'room']);
  const moment = useMilestone(session);
  if (moment === null) return null;
  const text =
    moment.kind === 'medal'
      ? { title: t(`medal.${moment.medal}`), body: t('room:moment.medal') }
      : moment.kind === 'held'
        ? { title: t('room:moment.held'), body: t('room:moment.heldBody', moment) }
        : { title: t('room:moment.firstMail'), body: t('room:moment.firstMailBody', moment) };
  return (
    <div className="moment-card" data-kind={moment.kind} aria-hidden="true">
      <Picture milestone={moment} />
      <p className="moment-title">{text.title}</p>
      <p>{text.body}</p>
    </div>
  );
}

function useMilestone(session: Session): Milestone | null {
  const [moment, setMilestone] = useState<Milestone | null>(null);
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const show = (next: Milestone) => {
      clearTimeout(timer);
      setMilestone(next);
      timer = setTimeout(() => setMilestone(null), DISPLAY_MS);
    };
    const stop = session.subscribe(({ world, events, jump }) => {
      // Submitting a design ends the run even if it earns no medal, and the debrief gives the verdict.
      if (jump || isChallenge(session.level)) return;
      const won = events.some((event) => event.type === 'level.ended' && event.data.outcome === 'won');
      const next = findMilestone(world, events);
      if (next !== null) show(next);
      // Computing the report takes a full simulation. Defer it past this frame and any card just shown.
      if (won) {
        clearTimeout(timer);
        const medalAfterMs = next === null ? 50 : DISPLAY_MS;
        timer = setTimeout(() => show({ kind: 'medal', medal: session.report().medal }), medalAfterMs);
      }
    });
    return () => {
      stop();
      clearTimeout(timer);
    };
  }, [session]);
  return moment;
}

function Picture({ milestone }: { readonly milestone: Milestone }) {
  return (
    <svg
      viewBox="0 0 64 48"
      width="96"
      height="72"
      className="moment-picture"
      data-medal={milestone.kind === 'medal' ? milestone.medal : undefined}
    >
      {milestone.kind === 'firstMail' && <path d="M8 10h48v28H8z M8 10l24 17 24-17" />}
      {milestone.kind === 'held' && (
        <>
          <path d="M6 14h18v20H6z M10 19h10 M10 24h10" className="moment-gone" />
          <path d="M40 14h18v20H40z M44 19h10 M44 24h10" />
          <path d="M27 24h9 M32 19l5 5-5 5" />
        </>
      )}
      {milestone.kind === 'medal' && (
        <path d="M24 4l8 14 8-14 M32 44a13 13 0 1 0 0-26 13 13 0 0 0 0 26z M32 24v14 M25 31h14" />
      )}
    </svg>
  );
}
