import { useEffect, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import type { Trial } from '#session';
import type { FrozenSession } from '../../game/frozen-session.ts';
import { getMarkedHardwareStore } from '../../game/selection.ts';
import { ToneIcon } from '../../shell/tone.tsx';
import { createPlayback, findPartHardware } from './playback.ts';
import { describeResult, formatPart } from './trial-text.ts';

/** The real time for which a trial is shown before its failure, at its failure and at its end. */
const STAGES_MS = [700, 1100, 2000] as const;

/** Plays several trials in turn. Each shows the working part, its failure and the result. */
export function Highlights(props: {
  readonly view: FrozenSession;
  readonly fork: World;
  readonly trials: readonly Trial[];
  readonly onEnd: () => void;
}) {
  const { t } = useTranslation('failure-test');
  const { view, fork, trials, onEnd } = props;
  const [step, setStep] = useState(0);
  const [index, stage] = [Math.floor(step / STAGES_MS.length), step % STAGES_MS.length];
  const trial = trials[index];
  const playback = useMemo(() => trial && createPlayback(fork, trial), [fork, trial]);
  useEffect(() => {
    if (trial === undefined || playback === undefined) return onEnd();
    view.show(playback.worldAt([-1, 0, playback.lengthMs][stage] ?? 0), stage === 0);
    getMarkedHardwareStore(view.session).set(findPartHardware(fork, trial.part));
    const timer = setTimeout(() => setStep((current) => current + 1), STAGES_MS[stage]);
    return () => clearTimeout(timer);
  }, [view, fork, trial, playback, stage, onEnd]);
  if (trial === undefined) return null;
  const result = describeResult(fork, trial);
  return (
    <p className="failure-highlight" role="status">
      {t('highlights.position', { number: index + 1, total: trials.length })}{' '}
      <strong>{formatPart(fork, trial.part)}</strong>{' '}
      {stage === STAGES_MS.length - 1 && (
        <span data-tone={result.tone}>
          <ToneIcon tone={result.tone} />
          {result.text}
        </span>
      )}
    </p>
  );
}
