import { useCallback, useEffect, useMemo, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { fullDisclosure } from '#cluster-view';
import type { World } from '#domain';
import { countAllAffectedUsers } from '#domain/selectors';
import { formatDuration, formatNumber } from '#i18n';
import type { Session, Trial } from '#session';
import { createFrozenSession, type FrozenSession } from '../../game/frozen-session.ts';
import { getMarkedHardwareStore, getSelectionStore } from '../../game/selection.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { Card } from '../../shell/controls/card.tsx';
import { RangeInput } from '../../shell/controls/input.tsx';
import { ErrorBoundary } from '../../shell/error-boundary.tsx';
import { ReadOnlyRoom } from '../rack-room/read-only-room.tsx';
import { Highlights } from './highlights.tsx';
import { createPlayback, findPartHardware, LEAD_IN_MS, listHighlights, STEP_MS } from './playback.ts';
import { formatPart, getFailureKey } from './trial-text.ts';
import './failure-test.css';

/** The real time between two steps of the playback. */
const TICK_MS = 100;

/** Shows the racks and the cluster view, and plays the selected trial in them. The session never changes. */
export function FailureWatch(props: {
  /** Any session of the level. */
  readonly session: Session;
  /** The world from `forkForFailureTest` in which the trial ran. */
  readonly fork: World;
  readonly trial: Trial | null;
  /** The trials that ran in this world, from which the highlights are selected. */
  readonly trials: readonly Trial[];
}) {
  const { t } = useTranslation('failure-test');
  const { fork, trial } = props;
  const [view] = useState(() => createFrozenSession(props.session, fork));
  const section = useRef<HTMLElement>(null);
  const [sequence, setSequence] = useState<{ trials: readonly Trial[]; selected: Trial | null } | null>(null);
  const endSequence = useCallback(() => setSequence(null), []);
  // Selecting another trial also ends the sequence.
  if (sequence !== null && sequence.selected !== trial) endSequence();
  const toggleSequence = () => {
    setSequence(sequence === null ? { trials: listHighlights(props.trials), selected: trial } : null);
    section.current?.scrollIntoView({ block: 'nearest' });
  };
  useEffect(() => {
    if (sequence !== null) return;
    view.show(fork);
    getSelectionStore(view.session).set(null);
    const hardware = trial === null ? { devices: [], cables: [] } : findPartHardware(fork, trial.part);
    getMarkedHardwareStore(view.session).set(hardware);
    if (trial !== null) section.current?.scrollIntoView({ block: 'nearest' });
  }, [view, fork, trial, sequence]);
  return (
    <Card as="section" className="failure-watch" aria-label={t('watch.title')} ref={section}>
      <div className="failure-controls">
        {sequence !== null ? (
          <Highlights view={view} fork={fork} trials={sequence.trials} onEnd={endSequence} />
        ) : trial === null ? (
          <p>{t('watch.choose')}</p>
        ) : (
          <PlaybackControls key={getFailureKey(trial)} view={view} fork={fork} trial={trial} />
        )}
        {(props.trials.length > 0 || sequence !== null) && (
          <ActionButton className="failure-sequence" size="small" onPress={toggleSequence}>
            {t(sequence === null ? 'highlights.play' : 'highlights.skip')}
          </ActionButton>
        )}
      </div>
      <div className="failure-stage">
        <ErrorBoundary name={t('watch.title')}>
          <ReadOnlyRoom
            session={view.session}
            disclosure={fullDisclosure}
            initialLayout="both"
            narrowLayout="cluster"
          />
        </ErrorBoundary>
      </div>
    </Card>
  );
}

function PlaybackControls(props: {
  readonly view: FrozenSession;
  readonly fork: World;
  readonly trial: Trial;
}) {
  const { t } = useTranslation('failure-test');
  const { view, fork, trial } = props;
  const playback = useMemo(() => createPlayback(fork, trial), [fork, trial]);
  const [{ at, isJump }, setPosition] = useState({ at: -LEAD_IN_MS, isJump: true });
  const [isPaused, setPaused] = useState(false);
  const world = useMemo(() => playback.worldAt(at), [playback, at]);
  const hasEnded = at >= playback.lengthMs;
  useEffect(() => view.show(world, isJump), [view, world, isJump]);
  useEffect(() => {
    if (isPaused || hasEnded) return;
    const timer = setTimeout(() => setPosition({ at: playback.stepFrom(at), isJump: false }), TICK_MS);
    return () => clearTimeout(timer);
  }, [playback, at, isPaused, hasEnded]);
  const toggle = () => {
    if (hasEnded) setPosition({ at: -LEAD_IN_MS, isJump: true });
    setPaused(!hasEnded && !isPaused);
  };
  const time = at < 0 ? t('watch.before') : t('watch.after', { duration: formatDuration(at) });
  return (
    <>
      <strong>{formatPart(fork, trial.part)}</strong>
      <ActionButton size="small" onPress={toggle}>
        {t(hasEnded ? 'watch.replay' : isPaused ? 'watch.play' : 'watch.pause')}
      </ActionButton>
      <RangeInput
        aria-label={t('watch.time')}
        aria-valuetext={time}
        min={-STEP_MS}
        max={playback.lengthMs}
        step={STEP_MS}
        value={Math.max(at, -STEP_MS)}
        onChange={(position) => {
          setPaused(true);
          setPosition({ at: position, isJump: true });
        }}
      />
      <span className="failure-reading">{time}</span>
      <span className="failure-reading">
        {t('watch.affected', { users: formatNumber(countAllAffectedUsers(world)) })}
      </span>
    </>
  );
}
