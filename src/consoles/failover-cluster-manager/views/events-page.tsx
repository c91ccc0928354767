import { type ReactNode, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import {
  getEventProviderName,
  getGenerationRules,
  listClusterNodes,
  type WindowsEvent,
} from '#domain/selectors';
import { currentLanguage, formatClock } from '#i18n';
import { getEventMessage } from '#prompt';
import { canManageNode, type Session } from '#session';
import { CheckBox, type IconName, ListView } from '#ui';
import { createPipedTextFormatter } from '../../command-prompt/prompt-reader.ts';
import { EVENTS_PER_PAGE, readEventLog } from '../../event-viewer/event-rows.ts';
import { formatDate } from '../../shared/calendar.ts';
import { PinButton } from '../../shared/pin-button.tsx';

interface EventRow {
  readonly id: string;
  readonly node: string;
  readonly event: WindowsEvent;
}

const icons: Readonly<Partial<Record<WindowsEvent['level'], IconName>>> = {
  critical: 'event-error',
  error: 'event-error',
  warning: 'event-warning',
};

const isClusterProblem = ({ event }: EventRow): boolean =>
  event.level in icons && getEventProviderName(event).endsWith('FailoverClustering');

/** The System logs of the nodes that answer, newest first. By default, it shows only the cluster's problems. */
export function EventsPage({
  session,
  world,
}: {
  readonly session: Session;
  readonly world: World;
}): ReactNode {
  const { t } = useTranslation('consoles-failover');
  const [showsAll, setShowsAll] = useState(false);
  const [selectedId, select] = useState<string | null>(null);
  const nodes = listClusterNodes(world);
  const silent = nodes.flatMap((node) => (canManageNode(world, node) ? [] : node.name)).join(', ');
  // biome-ignore lint/correctness/useExhaustiveDependencies: the logs change only with the events
  const all = useMemo(
    () =>
      nodes
        .filter((node) => canManageNode(world, node))
        .flatMap(({ name: node }) =>
          readEventLog(world, node, 'System').map((event) => ({ id: `${node} ${event.id}`, node, event })),
        )
        .toSorted((a, b) => b.event.at - a.event.at),
    [world.events, silent],
  );
  const shown = (showsAll ? all : all.filter(isClusterProblem)).slice(0, EVENTS_PER_PAGE);
  const selected = shown.find(({ id }) => id === selectedId);
  const column = (id: 'level' | 'time' | 'node' | 'eventId' | 'source', text: (row: EventRow) => string) => ({
    id,
    label: t(`column.${id}`),
    wraps: true,
    text,
  });
  return (
    <>
      <div className="fcm-text">
        <CheckBox isChecked={showsAll} onChange={setShowsAll}>
          {t('events.showAll')}
        </CheckBox>
        {silent !== '' && <p>{t('events.missing', { nodes: silent })}</p>}
      </div>
      <div className="fcm-list">
        <ListView
          label={t('page.events')}
          rows={shown}
          columns={[
            column('level', ({ event }) => t(`events.level.${event.level}`)),
            {
              ...column(
                'time',
                ({ event }) =>
                  `${formatDate(world.startsAtMs, event.at, currentLanguage().tag, getGenerationRules(world).calendarYear)} ${formatClock(world.startsAtMs + event.at)}`,
              ),
              sortBy: ({ event }) => event.at,
            },
            column('node', ({ node }) => node),
            column('eventId', ({ event }) => String(event.eventId)),
            column('source', ({ event }) => event.source),
          ]}
          icon={({ event }) => ({ name: icons[event.level] ?? 'event-info' })}
          fitsColumns
          emptyText={t('events.empty')}
          selectedId={selectedId}
          onSelect={select}
        />
      </div>
      {selected && (
        <section className="fcm-event" aria-label={t('events.details')}>
          <h3 className="fcm-heading">{t('events.details')}</h3>
          <p className="fcm-text">
            {getEventMessage(selected.event, createPipedTextFormatter(world.startsAtMs))}
          </p>
          <PinButton
            session={session}
            evidence={{ source: 'event', node: selected.node, at: selected.event.at, id: selected.event.id }}
          />
        </section>
      )}
    </>
  );
}
