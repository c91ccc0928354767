import { useTranslation } from 'react-i18next';
import type { ClassSnapshot } from '#api';
import {
  type DeskOverview,
  type DeskStatus,
  getDeskStatus,
  getLevelStorageKey,
  sortDesksByUrgency,
  withCompletedAttempt,
} from '#classroom';
import { ApiErrorNotice } from '../../../platform/api/api-error-notice.tsx';
import { hrefOf } from '../../../platform/routes/route.ts';
import { SectionCard } from '../../../shell/controls/card.tsx';
import type { NamedActivity } from '../../trainee/activity-text.ts';
import { formatTeammates } from '../../trainee/team/role-text.ts';
import { formatDeskStatus, formatStruggle } from '../dashboard/desk-status-text.ts';
import { LowerHandButton } from '../dashboard/lower-hand-button.tsx';
import { useObjectiveTitles } from '../data/objective-titles.ts';
import { useClassSnapshot } from '../data/use-class.ts';
import { MoveMemberButton } from '../teams/move-member-dialog.tsx';
import { listLoneTrainees, useLineup } from '../teams/use-lineup.ts';

/** Shows how many trainees are at each objective of a lab, and who is stuck where. */
export function LabProgress({ activity: { id, name } }: { readonly activity: NamedActivity }) {
  const { t } = useTranslation('courses');
  const { now, problem } = useClassSnapshot(id, true);
  return (
    <SectionCard className="course-panel course-live" title={t('live.title', { name })}>
      <ApiErrorNotice problem={problem} />
      {now?.desks.length ? (
        <Desks snapshot={now} />
      ) : (
        <p className="class-quiet">{t(now ? 'live.empty' : 'loading')}</p>
      )}
    </SectionCard>
  );
}

const NEEDS_ATTENTION: readonly DeskStatus[] = [
  'hand',
  'doubt',
  'reportDue',
  'repeating',
  'stuck',
  'offline',
  'idle',
];

/** An outage is part of most labs, and must not hide that a trainee is idle or offline. */
const withoutOutage = (desk: DeskOverview): DeskOverview => ({
  ...desk,
  row: desk.row && { ...desk.row, withoutMail: 0 },
});

function Desks({ snapshot }: { readonly snapshot: ClassSnapshot }) {
  const { t } = useTranslation(['courses', 'teams']);
  const { desks, clock } = snapshot;
  const titles = useObjectiveTitles(getLevelStorageKey(snapshot.class.settings));
  const getPlace = ({ row }: DeskOverview) =>
    row?.isWrappingUp || row?.isHandingOver ? t('live.wrapUp') : titles[row?.objective ?? ''];
  const results = desks.map(withCompletedAttempt);
  const working = results.filter(({ row }) => row?.outcome === 'running').map(getPlace);
  const places = [...new Set([...Object.values(titles), t('live.wrapUp')])].filter((place) =>
    working.includes(place),
  );
  const done = results.filter(({ row }) => row !== null && row.outcome !== 'running').length;
  const stuck = sortDesksByUrgency(desks.map(withoutOutage), clock).filter((desk) =>
    NEEDS_ATTENTION.includes(getDeskStatus(desk, clock)),
  );
  const lone = listLoneTrainees(useLineup(snapshot.class).lineup);
  const absent = results.flatMap(({ id, name: team, row, members = [] }) =>
    row?.outcome === 'running'
      ? members.filter(({ performs }) => performs.length === 0).map(({ name }) => ({ id, name, team }))
      : [],
  );
  return (
    <>
      <label>
        {t('live.finished', { done, all: desks.length })}
        <progress value={done} max={desks.length} />
      </label>
      {places.map((place) => (
        <p key={place}>
          {place}
          <small className="class-quiet">
            {t('live.working', { number: working.filter((one) => one === place).length })}
          </small>
        </p>
      ))}
      <h3>{t('live.attention')}</h3>
      {stuck.length + absent.length + lone.length === 0 && <p className="class-quiet">{t('live.fine')}</p>}
      {stuck.map((desk) => (
        <p key={desk.id}>
          <WatchLink classId={snapshot.class.id} seat={desk.id} name={desk.name} />{' '}
          <span className="course-alert">{formatDeskStatus(desk, clock)}</span>{' '}
          <LowerHandButton desk={desk} snapshot={snapshot} />
          <small className="class-quiet">{formatStruggle(desk, clock, titles) ?? getPlace(desk)}</small>
        </p>
      ))}
      {absent.map(({ id, name, team }) => (
        <p key={name}>
          <WatchLink classId={snapshot.class.id} seat={id} name={name} />{' '}
          <span className="course-alert">{t('teams:absent')}</span>
          <small className="class-quiet">{team}</small>
        </p>
      ))}
      {lone.map((one) => (
        <p key={one.trainee}>
          <strong>{one.name}</strong> <span className="course-alert">{t(`teams:status.${one.status}`)}</span>{' '}
          <MoveMemberButton lab={snapshot.class} trainee={one} />
        </p>
      ))}
      <TeamList snapshot={snapshot} />
    </>
  );
}

/** A name that opens the live view of its desk. */
function WatchLink({ classId, seat, name }: Readonly<Record<'classId' | 'seat' | 'name', string>>) {
  return (
    <a href={hrefOf({ screen: 'trainer', classId, view: { seat } })}>
      <strong>{name}</strong>
    </a>
  );
}

function TeamList({ snapshot }: { readonly snapshot: ClassSnapshot }) {
  const { desks } = snapshot;
  const { t } = useTranslation('teams');
  if (desks[0]?.members === undefined) return null;
  return (
    <>
      <h3>{t('title')}</h3>
      {desks.map(({ id, name, members = [] }) => (
        <p key={id}>
          <strong>{name}</strong>
          <small className="class-quiet">{formatTeammates(members)}</small>
        </p>
      ))}
      <MoveMemberButton lab={snapshot.class} />
    </>
  );
}
