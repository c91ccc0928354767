import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Disclosure } from '#cluster-view';
import { ms } from '#kernel';
import type { Session } from '#session';
import { createFrozenSession } from '../../game/frozen-session.ts';
import { formatSpan } from '../../game/span-text.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { DialogActions, ModalDialog } from '../../shell/controls/dialog.tsx';
import { RangeInput } from '../../shell/controls/input.tsx';
import { ClusterDisplay } from './cluster-display.tsx';

/** The replay advances one simulated second in each tick, which is twice as fast as real time. */
const STEP_MS = 1000;
const TICK_MS = 500;

interface FailoverReplayProps {
  readonly session: Session;
  readonly disclosure: Disclosure;
  readonly from: number;
  readonly to: number;
  readonly onClose: () => void;
}

/** Replays a failover of the run in the full cluster view. */
export function FailoverReplay({ session, disclosure, from, to, onClose }: FailoverReplayProps) {
  const { t } = useTranslation(['cluster-view', 'app']);
  const lastStep = Math.ceil((to - from) / STEP_MS);
  const [step, setStep] = useState(0);
  const [wantsToPlay, setPlaying] = useState(true);
  const isPlaying = wantsToPlay && step < lastStep;
  const at = Math.min(to, from + step * STEP_MS);
  const [replay] = useState(() => createFrozenSession(session, session.worldAt(ms(from))));
  useEffect(() => replay.show(session.worldAt(ms(at)), !isPlaying), [replay, session, at, isPlaying]);
  useEffect(() => {
    if (!isPlaying) return;
    const timer = setInterval(() => setStep((shown) => shown + 1), TICK_MS);
    return () => clearInterval(timer);
  }, [isPlaying]);
  const toggle = () => {
    if (step >= lastStep) setStep(0);
    setPlaying(!isPlaying);
  };
  return (
    <ModalDialog title={t('diagram.replayTitle')} size="page" onClose={onClose}>
      <div className="failover-replay">
        <ClusterDisplay session={replay.session} disclosure={disclosure} label={t('diagram.replayTitle')} />
      </div>
      <DialogActions>
        <RangeInput
          className="failover-replay-time"
          max={lastStep}
          value={step}
          aria-label={t('diagram.replayTime')}
          aria-valuetext={formatSpan(at - from)}
          onChange={(chosen) => {
            setPlaying(false);
            setStep(chosen);
          }}
        />
        <ActionButton onPress={toggle}>{t(isPlaying ? 'diagram.pause' : 'diagram.play')}</ActionButton>
        <ActionButton kind="primary" onPress={onClose}>
          {t('app:shell.close')}
        </ActionButton>
      </DialogActions>
    </ModalDialog>
  );
}
