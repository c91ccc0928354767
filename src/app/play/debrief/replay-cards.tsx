import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import type { Session } from '#session';
import { ActionButton } from '../../shell/controls/button.tsx';
import { SectionCard } from '../../shell/controls/card.tsx';
import { ErrorBoundary } from '../../shell/error-boundary.tsx';
import { formatSimulatedClock } from '../room/clock-text.ts';
import type { EventFormatter } from './event-formatter.ts';
import { DebriefEventList } from './event-log.tsx';
import { ExportRunButton } from './export-run-button.tsx';
import { WorldSnapshotView } from './snapshot-views.tsx';

interface Props {
  readonly session: Session;
  readonly world: World;
  readonly formatEvent: EventFormatter;
  /** The selected time. */
  readonly at: number;
  readonly onSeek: (at: number) => void;
  /** Null if the run cannot be continued in this browser. */
  readonly onResume: ((at: number) => Promise<void>) | null;
  /** Present for the trainee's own run in a class. */
  readonly classRun: { readonly hasClusterView: boolean } | undefined;
}

/** Shows the rack room at the time that is selected on the timeline, and the event history. */
export function ReplayCards({ session, world, formatEvent, at, onSeek, onResume, classRun }: Props) {
  const { t } = useTranslation('debrief');
  // A run that was migrated to newer rules can be inspected only from that point.
  const { base } = session;
  const canInspect = at >= (base?.world.now ?? 0);
  const canResume = canInspect && (base === null || base.world.goal.outcome === 'running');
  return (
    <>
      {base !== null && (
        <p className="app-notice">
          {t('earlier.body', { time: formatSimulatedClock(base.world, base.world.now) })}
        </p>
      )}
      <div className="app-row">
        {canResume && onResume !== null && (
          <ActionButton onPress={() => void onResume(at)}>
            {t(classRun === undefined ? 'actions.fork' : 'actions.forkUngraded')}
          </ActionButton>
        )}
        <ExportRunButton session={session} />
      </div>
      {canInspect && (
        <ErrorBoundary name={t('moment.title')}>
          <WorldSnapshotView
            hasClusterView={classRun?.hasClusterView ?? true}
            session={session}
            at={at}
            onSeek={onSeek}
          />
        </ErrorBoundary>
      )}
      <SectionCard className="debrief-card" title={t('log.title')}>
        <DebriefEventList world={world} at={at} onSeek={onSeek} formatEvent={formatEvent} />
      </SectionCard>
    </>
  );
}
