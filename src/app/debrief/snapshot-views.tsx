import { Suspense, useDeferredValue, useEffect, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { ms } from '#kernel';
import type { Session } from '#session';
import { lazyView } from '#ui';
import { formatSimulatedClock } from '../play/clock-text.ts';
import { loadConsoles } from '../play/load-consoles.ts';
import { RoomPane } from '../rack-room/room-pane.tsx';
import { ErrorBoundary } from '../shell/error-boundary.tsx';
import { createFrozenSession } from './frozen-session.ts';

const ReadOnlyClusterAdministrator = lazyView(
  async () => (await loadConsoles()).ReadOnlyClusterAdministrator,
);

/** Shows the rack room and the cluster at time `at` by replaying from the nearest checkpoint. */
export function WorldSnapshotView({ session, at }: { readonly session: Session; readonly at: number }) {
  const { t } = useTranslation('debrief');
  const deferredAt = useDeferredValue(at);
  const world = useMemo(() => session.worldAt(ms(deferredAt)), [session, deferredAt]);
  const [snapshot] = useState(() => createFrozenSession(session, world));
  useEffect(() => snapshot.show(world), [snapshot, world]);
  const time = formatSimulatedClock(world, deferredAt);
  return (
    <div className="moment">
      <section className="app-card moment-room" aria-label={t('moment.room', { time })}>
        <ErrorBoundary name={t('moment.title')}>
          <RoomPane
            session={snapshot.session}
            onOpenScreen={() => {}}
            onReady={() => {}}
            onUnavailable={() => {}}
            isReadOnly
          />
        </ErrorBoundary>
        <p className="moment-caption">{t('moment.room', { time })}</p>
      </section>
      <ClusterSnapshotView world={world} title={t('moment.cluster', { time })} />
    </div>
  );
}

/** Shows a world's cluster state as it appears in Cluster Administrator. */
export function ClusterSnapshotView({ world, title }: { readonly world: World; readonly title: string }) {
  return (
    <section className="app-card moment-cluster" aria-label={title}>
      <h2>{title}</h2>
      <div className="moment-console">
        <ErrorBoundary name={title}>
          <Suspense fallback={null}>
            <ReadOnlyClusterAdministrator world={world} />
          </Suspense>
        </ErrorBoundary>
      </div>
    </section>
  );
}
