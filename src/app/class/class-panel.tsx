import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { hrefOf } from '../routes/route.ts';
import { useServices } from '../services/services.ts';
import { announce } from '../shell/announcements.ts';
import { useStore } from '../store/external-store.ts';
import { followCourse } from './course-access.ts';
import type { ActiveSeat } from './open-seat.ts';
import { TraineeName } from './trainee-name.tsx';

/** How long changes can wait to be synced before the panel reports a delay. */
const LATE_MS = 3000;

/**
 * The class side panel, with the sync status, the raise-hand button and instructor messages. It never blocks
 * the game.
 */
export function TraineeClassPanel({ activeSeat: open }: { readonly activeSeat: ActiveSeat }) {
  const { t } = useTranslation('class');
  const connection = useStore(open.line);
  const isRaised = useStore(open.instructorChannel.isHandRaised);
  const isLate = useIsLate(connection.waitsSince);
  const state = connection.isUp ? (isLate ? 'late' : 'up') : 'down';
  return (
    <section className="side-part class-strip" aria-labelledby="class-strip">
      <h2 className="app-eyebrow" id="class-strip">
        {t('strip.title')}: {open.seat.settings.title}
      </h2>
      <TraineeName activeSeat={open} />
      <p className="class-line" data-state={state} role="status">
        {t(`strip.${state}`)}
      </p>
      <button
        type="button"
        className="app-button"
        data-size="small"
        aria-pressed={isRaised}
        onClick={() => open.instructorChannel.raiseHand(!isRaised)}
      >
        {t(isRaised ? 'strip.handUp' : 'strip.hand')}
      </button>
      <CourseLink activeSeat={open} />
      <ControlRequest activeSeat={open} />
      <InstructorMessage activeSeat={open} />
    </section>
  );
}

/** In a lab, links to the course and follows the instructor to the next lab. */
function CourseLink({ activeSeat: { seat, game } }: { readonly activeSeat: ActiveSeat }) {
  const { t } = useTranslation('class');
  const { storage } = useServices();
  const coursePin = seat.settings.lab?.coursePin;
  const labPin = game.home?.screen === 'class' ? game.home.pin : null;
  useEffect(() => {
    if (coursePin !== undefined && labPin !== null) followCourse(storage, coursePin, labPin);
  }, [storage, coursePin, labPin]);
  if (coursePin === undefined) return null;
  return (
    <a className="app-button" data-size="small" href={hrefOf({ screen: 'class', pin: coursePin })}>
      {t('course.overview')}
    </a>
  );
}

/** Lets the trainee grant, deny or revoke the instructor's control of the desk. */
function ControlRequest({ activeSeat: open }: { readonly activeSeat: ActiveSeat }) {
  const { t } = useTranslation('class');
  const isRequested = useStore(open.instructorChannel.isWanted);
  const isGranted = useStore(open.instructorChannel.isLent);
  const prompt = t('follow.question');
  useEffect(() => {
    if (isRequested) announce(prompt);
  }, [isRequested, prompt]);
  const answer = (text: string, isYes: boolean, kind?: 'primary') => (
    <button
      type="button"
      className="app-button"
      data-size="small"
      data-kind={kind}
      onClick={() => open.instructorChannel.lend(isYes)}
    >
      {text}
    </button>
  );
  if (isGranted)
    return (
      <div className="app-notice">
        <p>{t('follow.lent')}</p>
        {answer(t('follow.takeBack'), false)}
      </div>
    );
  if (!isRequested) return null;
  return (
    <div className="app-notice class-said">
      <p>{prompt}</p>
      <div className="app-row">
        {answer(t('follow.yes'), true, 'primary')}
        {answer(t('follow.no'), false)}
      </div>
    </div>
  );
}

/** Shows the instructor's latest message until it is dismissed, and announces it to screen readers. */
function InstructorMessage({ activeSeat: open }: { readonly activeSeat: ActiveSeat }) {
  const { t } = useTranslation('class');
  const messages = useStore(open.instructorChannel.messages);
  const [closed, setClosed] = useState(messages.length);
  const newest = messages.at(-1);
  const isNew = newest !== undefined && messages.length > closed;
  const text = isNew ? newest.say : undefined;
  useEffect(() => {
    if (text !== undefined) announce(`${t('strip.said')}: ${text}`);
  }, [text, t]);
  if (newest === undefined || !isNew) return null;
  return (
    <div className="app-notice class-said">
      <strong>{t('strip.said')}</strong>
      <p>{newest.say}</p>
      <button
        type="button"
        className="app-button"
        data-size="small"
        onClick={() => setClosed(messages.length)}
      >
        {t('strip.close')}
      </button>
    </div>
  );
}

function useIsLate(since: number | null): boolean {
  const [isLate, setLate] = useState(false);
  useEffect(() => {
    setLate(false);
    if (since === null) return;
    const timer = setTimeout(() => setLate(true), Math.max(0, since + LATE_MS - Date.now()));
    return () => clearTimeout(timer);
  }, [since]);
  return isLate;
}
