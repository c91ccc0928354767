import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { fullDisclosure } from '#cluster-view';
import { describeReason } from '#content';
import { translate } from '#i18n';
import type { Session } from '#session';
import { ClusterDisplay } from '../../../play/cluster-view/cluster-display.tsx';
import { commandLabel } from '../describe-step.ts';
import { PlaybackControls, usePlayback } from './playback.tsx';
import { type PlaybackFrame, toPlaybackFrames } from './playback-frames.ts';
import type { Recording } from './record-playback.ts';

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

/** Plays a recorded answer test in the cluster view, with controls to pause and seek. */
export function RecordingPlayer(props: RecordingPlayerProps) {
  const frames = useMemo(() => toPlaybackFrames(props.recording.frames), [props.recording]);
  const worlds = frames.map(({ world }) => world);
  const playback = usePlayback(props.session, worlds, props.group, (position) => {
    const [previous, current] = [frames[position - 1], frames[position]];
    const isNewStep = current?.part !== previous?.part || current?.action !== previous?.action;
    return isNewStep ? NEW_STEP_MS : SAME_STEP_MS;
  });
  const frame = frames[playback.position];
  return (
    <>
      <PlaybackControls playback={playback} />
      <div className="playback-caption" role="status">
        {playback.isAtEnd ? <Outcome {...props} /> : frame && <Caption {...frame} />}
      </div>
      <ClusterDisplay session={playback.session} disclosure={fullDisclosure} />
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
