import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { fullDisclosure } from '#cluster-view';
import { describeReason } from '#content';
import { translate } from '#i18n';
import type { Session } from '#session';
import { isMotionReduced } from '#ui';
import { ClusterDisplay } from '../../cluster-view/cluster-display.tsx';
import { createFrozenSession } from '../../debrief/frozen-session.ts';
import { formatSimulatedClock } from '../../play/clock-text.ts';
import { commandLabel, describeStep } from '../describe-step.ts';
import type { RecordedFrame, Recording } from './record-trial.ts';

/** A frame that starts a new step stays long enough for its caption to be read. */
const NEW_STEP_MS = 1600;
const SAME_STEP_MS = 350;

interface RecordingPlayerProps {
  readonly session: Session;
  readonly recording: Recording;
  /** Explains the outcome, because the cluster view does not show every reason that an answer fails. */
  readonly explanations: readonly { readonly subject: string; readonly text: string }[];
}

/** Plays a recorded trial in the cluster view, with controls to pause and seek. */
export function RecordingPlayer(props: RecordingPlayerProps) {
  const { t } = useTranslation('practice');
  const { frames } = props.recording;
  const last = frames.length - 1;
  const [position, setPosition] = useState(0);
  const [isPaused, setPaused] = useState(isMotionReduced);
  const [frozen] = useState(() => createFrozenSession(props.session, props.session.frame().world));
  const frame = frames[position];
  const isPlaying = !isPaused && position < last;
  useEffect(() => frame && frozen.show(frame.world), [frozen, frame]);
  useEffect(() => {
    if (!isPlaying) return;
    const isNewStep = frames[position]?.during !== frames[position - 1]?.during;
    const timer = setTimeout(() => setPosition(position + 1), isNewStep ? NEW_STEP_MS : SAME_STEP_MS);
    return () => clearTimeout(timer);
  }, [isPlaying, position, frames]);
  const toggle = () => {
    if (position === last) setPosition(0);
    setPaused(isPlaying);
  };
  const clock = frame && formatSimulatedClock(frame.world);
  return (
    <>
      <div className="playback-controls">
        <button type="button" className="app-button" data-kind="primary" data-size="small" onClick={toggle}>
          {t(isPlaying ? 'review.pause' : position === last ? 'review.replay' : 'review.play')}
        </button>
        <input
          type="range"
          aria-label={t('review.position')}
          aria-valuetext={clock}
          max={last}
          value={position}
          onChange={({ target }) => {
            setPaused(true);
            setPosition(target.valueAsNumber);
          }}
        />
        <time>{clock}</time>
      </div>
      <div className="playback-caption" role="status">
        {position === last ? <Outcome {...props} /> : <Caption during={frame?.during ?? null} />}
      </div>
      <ClusterDisplay session={frozen.session} disclosure={fullDisclosure} scene={null} />
    </>
  );
}

function Caption({ during }: Pick<RecordedFrame, 'during'>) {
  const { t } = useTranslation('practice');
  if (during === null) return t('review.start');
  return (
    <>
      <strong>{t(`review.part.${during.part}`)}</strong> {describeStep(during.step, during.commands, t)}
    </>
  );
}

function Outcome({ recording: { hasSucceeded, rejection, lastAction }, explanations }: RecordingPlayerProps) {
  const { t } = useTranslation('practice');
  return (
    <>
      <p>
        <strong>{t(hasSucceeded ? 'review.succeeded' : 'review.failed')}</strong>{' '}
        {rejection === null
          ? hasSucceeded &&
            lastAction !== null &&
            t('review.lastAction', { action: commandLabel(lastAction) })
          : t('review.rejected', {
              action: commandLabel(rejection.command),
              reason: describeReason(rejection, translate),
            })}
      </p>
      {explanations.map(({ subject, text }) => (
        <p key={subject}>
          {subject !== '' && <em>{subject}</em>}
          {text}
        </p>
      ))}
    </>
  );
}
