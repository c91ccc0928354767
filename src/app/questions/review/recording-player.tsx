import { useEffect, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { fullDisclosure } from '#cluster-view';
import { describeReason } from '#content';
import { rows } from '#domain/selectors';
import { translate } from '#i18n';
import type { Session } from '#session';
import { isMotionReduced } from '#ui';
import { ClusterDisplay } from '../../cluster-view/cluster-display.tsx';
import { createFrozenSession } from '../../debrief/frozen-session.ts';
import { getSelectionStore } from '../../game/selection.ts';
import { formatSimulatedClock } from '../../play/clock-text.ts';
import { commandLabel } from '../describe-step.ts';
import { type PlaybackFrame, toPlaybackFrames } from './playback-frames.ts';
import type { Recording } from './record-trial.ts';

/** A frame that has a new caption stays long enough for it to be read. */
const NEW_STEP_MS = 1600;
const SAME_STEP_MS = 350;

interface RecordingPlayerProps {
  readonly session: Session;
  readonly recording: Recording;
  /** The name of the group to expand. If null, the cluster view chooses a group. */
  readonly group: string | null;
  /** Explains the outcome, because the cluster view does not show every reason that an answer fails. */
  readonly explanations: readonly { readonly subject: string; readonly text: string }[];
}

/** Plays a recorded trial in the cluster view, with controls to pause and seek. */
export function RecordingPlayer(props: RecordingPlayerProps) {
  const { t } = useTranslation('practice');
  const frames = useMemo(() => toPlaybackFrames(props.recording.frames), [props.recording]);
  const last = frames.length - 1;
  const [position, setPosition] = useState(0);
  const [isPaused, setPaused] = useState(isMotionReduced);
  const [frozen] = useState(() =>
    createFrozenSession(props.session, frames[0]?.world ?? props.session.frame().world),
  );
  const frame = frames[position];
  const isPlaying = !isPaused && position < last;
  useEffect(() => frame && frozen.show(frame.world), [frozen, frame]);
  const groupId = frame && rows(frame.world, 'group').find(({ name }) => name === props.group)?.id;
  useEffect(() => {
    getSelectionStore(frozen.session).set(groupId === undefined ? null : { kind: 'group', id: groupId });
  }, [frozen, groupId]);
  useEffect(() => {
    if (!isPlaying) return;
    const [previous, current] = [frames[position - 1], frames[position]];
    const isNewStep = current?.part !== previous?.part || current?.action !== previous?.action;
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
        {position === last ? <Outcome {...props} /> : frame && <Caption {...frame} />}
      </div>
      <ClusterDisplay session={frozen.session} disclosure={fullDisclosure} scene={null} />
    </>
  );
}

function Caption({ part, action }: PlaybackFrame) {
  const { t } = useTranslation('practice');
  if (part === 'decision') return t('review.start');
  // The simulation cuts a node's power by failing a power strip that the cluster view does not show.
  const fault = action?.step.fault;
  const text =
    fault?.kind === 'power'
      ? t('review.powerFailure', { node: fault.node ?? '' })
      : action && commandLabel(action.command);
  return (
    <>
      <strong>{t(`review.part.${part}`)}</strong> {text}
    </>
  );
}

function Outcome({ recording: { hasSucceeded, rejection }, explanations }: RecordingPlayerProps) {
  const { t } = useTranslation('practice');
  return (
    <>
      <p>
        <strong>{t(hasSucceeded ? 'review.succeeded' : 'review.failed')}</strong>{' '}
        {rejection !== null &&
          t('review.rejected', {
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
