import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { type ClusterSnapshot, findCurrentPhase, type Phase, type PhaseId } from '#cluster-view';
import type { World } from '#domain';
import { formatClock } from '#i18n';
import { PlainButton } from '../../shell/controls/button.tsx';
import { describeActivity, describePhaseDuration, describeRecovery, explainPhase } from './phase-text.ts';

type PhaseState = 'done' | 'current' | 'stuck' | 'later';

const signs: Readonly<Record<PhaseState, string>> = { done: '✓', current: '◆', stuck: '▲', later: '○' };

function getPhaseState(phase: Phase, current: Phase | undefined, isStuck: boolean): PhaseState {
  if (phase.hasFailed === true) return 'stuck';
  if (phase === current) return isStuck ? 'stuck' : 'current';
  return phase.endedAt === null ? 'later' : 'done';
}

/** Follows the latest failover phase by phase, and says what the cluster is waiting for. */
export function PhaseStrip({
  world,
  snapshot,
}: {
  readonly world: World;
  readonly snapshot: ClusterSnapshot;
}) {
  const { t } = useTranslation('cluster-view');
  const [explained, setExplained] = useState<PhaseId | null>(null);
  const { recovery, activity, model } = snapshot;
  if (activity === null)
    return (
      <div className="phase-strip" data-kind="note">
        <p className="phase-text">
          {t(`hidden.${model.status === 'shown' || model.status === 'noCluster' ? 'causes' : model.status}`)}
        </p>
      </div>
    );
  const current = recovery === null ? undefined : findCurrentPhase(recovery);
  // NLB hosts converge regardless of the server cluster's problems.
  const isBlocked = recovery?.kind === 'convergence' ? activity.code === 'nlbMismatch' : activity.isStuck;
  const began = formatClock(world.startsAtMs + (recovery?.phases[0]?.startedAt ?? 0));
  const open = recovery?.phases.find(({ id }) => id === explained);
  return (
    <div className="phase-strip">
      <h3 className="app-eyebrow">
        {recovery === null ? t('recovery.none') : `${describeRecovery(snapshot, recovery)} · ${began}`}
      </h3>
      {recovery !== null && (
        <ol className="phase-list">
          {recovery.phases.map((phase) => {
            const state = getPhaseState(phase, current, isBlocked);
            return (
              <li
                key={phase.id}
                data-phase={phase.id}
                data-state={state}
                aria-current={phase === current ? 'step' : undefined}
              >
                <PlainButton
                  aria-pressed={phase === open}
                  title={t('explainPhase')}
                  onPress={() => setExplained(phase === open ? null : phase.id)}
                >
                  <span className="phase-name">{t(`phase.${phase.id}`)}</span>
                  <span className="u-hidden">, {t(`phaseState.${state}`)}, </span>
                  <span className="phase-time">
                    <span aria-hidden="true">{signs[state]} </span>
                    {describePhaseDuration(phase, world.now)}
                  </span>
                </PlainButton>
              </li>
            );
          })}
        </ol>
      )}
      <p className="phase-text" role="status" data-stuck={open === undefined && activity.isStuck}>
        {open === undefined ? describeActivity(world, activity) : explainPhase(world, snapshot, open)}
        {open === undefined &&
          recovery !== null &&
          current === undefined &&
          !activity.isStuck &&
          ` ${t('selectPhase')}`}
      </p>
    </div>
  );
}
