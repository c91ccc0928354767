import { type ReactNode, useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { describeDomainEvent } from '#content';
import type { DomainEvent, World } from '#domain';
import { currentLanguage, formatClock, translate } from '#i18n';
import { type ListColumn, ListView } from '#ui';
import { formatDate } from '../shared/calendar.ts';
import type { HostStatusReport } from './host-status.ts';

/** A host's response to the Query command. */
export interface NlbQueryResult extends HostStatusReport {
  readonly at: number;
  readonly node: string;
}

interface LogRow {
  readonly id: string;
  readonly at: number;
  readonly about: DomainEvent | NlbQueryResult;
}

/** Merges NLB events and Query results into one list, newest first. */
export function buildNlbLogRows({ events }: World, answers: readonly NlbQueryResult[]): readonly LogRow[] {
  const eventRows = events.flatMap((event, index): readonly LogRow[] =>
    // The hosts know nothing about changes on the switch.
    event.type.startsWith('nlb.') && event.type !== 'nlb.portsChanged'
      ? [{ id: String(index + 1), at: event.at, about: event }]
      : [],
  );
  const queryRows = answers.map(
    (answer, index): LogRow => ({ id: `q${index}`, at: answer.at, about: answer }),
  );
  return [...eventRows, ...queryRows].toSorted((a, b) => a.at - b.at).toReversed();
}

/** The log pane at the bottom of NLB Manager. */
export function NlbLogPane(props: {
  readonly world: World;
  readonly answers: readonly NlbQueryResult[];
}): ReactNode {
  const { world, answers } = props;
  const { t } = useTranslation('consoles-nlb');
  const { events, startsAtMs } = world;
  // biome-ignore lint/correctness/useExhaustiveDependencies: only events and query results affect the log
  const rows = useMemo(() => buildNlbLogRows(world, answers), [events, answers]);
  const { tag } = currentLanguage();
  const columns: readonly ListColumn<LogRow>[] = [
    {
      id: 'date',
      label: t('log.date'),
      text: ({ at }) => formatDate(startsAtMs, at, tag),
      width: 80,
    },
    { id: 'time', label: t('log.time'), text: ({ at }) => formatClock(startsAtMs + at), width: 70 },
    {
      id: 'text',
      label: t('log.text'),
      text: ({ about }) =>
        'status' in about
          ? t(about.members.length === 0 ? 'log.answer' : 'log.answerWithMembers', {
              node: about.node,
              state: t(`state.${about.status}`),
              members: about.members.join(', '),
            })
          : describeDomainEvent(about, translate),
    },
  ];
  return (
    <ListView label={t('log.title')} rows={rows} columns={columns} fitsColumns emptyText={t('log.empty')} />
  );
}
