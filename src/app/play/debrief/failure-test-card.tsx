import { useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { countScoredUsers } from '#domain/selectors';
import { ms } from '#kernel';
import type { Session } from '#session';
import { SegmentedControl } from '../../shell/controls/segmented-control.tsx';
import { LazyFailureTest } from '../failure-test/lazy-failure-test.tsx';

const states = ['end', 'beforeFault'] as const;

/** Tests the run's final state. Many runs end with a part still broken, so the intact cluster is offered too. */
export function FailureTestCard(props: {
  readonly session: Session;
  readonly world: World;
  /** The time of the first fault, or the end of the run if there was none. */
  readonly firstFaultAt: number;
}) {
  const { t } = useTranslation('failure-test');
  const { session, world, firstFaultAt } = props;
  const [state, setState] = useState<(typeof states)[number]>('end');
  const intact = useMemo(() => {
    const isRecorded = firstFaultAt > (session.base?.world.now ?? 0) && firstFaultAt < world.now;
    const before = isRecorded ? session.worldAt(ms(firstFaultAt - 1)) : null;
    return before !== null && countScoredUsers(before) > 0 ? before : null;
  }, [session, world, firstFaultAt]);
  return (
    <>
      {intact !== null && (
        <div className="app-row">
          <SegmentedControl
            label={t('state.label')}
            value={state}
            onChange={setState}
            segments={states.map((id) => ({ id, label: t(`state.${id}`) }))}
          />
        </div>
      )}
      <LazyFailureTest key={state} session={session} world={state === 'end' ? world : (intact ?? world)} />
    </>
  );
}
