import { useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { accountRoutes, classRoutes } from '#api';
import { type ClassRecord, isExpired, omitActivities } from '#classroom';
import { selectTranslation } from '#i18n';
import { ApiErrorNotice } from '../../../platform/api/api-error-notice.tsx';
import { useDeletesExpired } from '../../../platform/api/use-deletes-expired.ts';
import { hrefOf } from '../../../platform/routes/route.ts';
import { LinkButton } from '../../../shell/controls/button.tsx';
import { Card } from '../../../shell/controls/card.tsx';
import { AccountButtons } from '../account/account-buttons.tsx';
import { InstructorList } from '../account/instructor-list.tsx';
import { NEW_COURSE_ROUTE } from '../course/plan-draft.ts';
import { getDashboardRoute } from '../dashboard-route.ts';
import { type SendChange, useChanges, useInstructorQuery } from '../data/instructor-api.ts';
import { useImpactCheck } from '../impact/use-impact-check.tsx';
import { ArchiveButton } from '../retention/archive-button.tsx';
import { DamageNotice } from '../retention/damage-notice.tsx';
import { LoadArchiveButton } from '../retention/load-archive-button.tsx';
import { ExpiryWarning, formatExpiry, RecordMenu } from '../retention/retention-controls.tsx';
import '../retention/retention.css';

/** Lists the instructor's courses, classes and exam sessions. */
export function InstructorHomePage({ onToken }: { readonly onToken: (token: string) => void }) {
  const { t } = useTranslation(['class', 'courses', 'archive']);
  const deletesExpired = useDeletesExpired();
  const { data: account } = useInstructorQuery(accountRoutes.getOwn());
  const { data, problem, refresh } = useInstructorQuery(classRoutes.list());
  const [send, failure] = useChanges(refresh);
  const [check, impactDialog] = useImpactCheck();
  const heading = useRef<HTMLHeadingElement>(null);
  // The password field that had focus has been removed.
  useEffect(() => heading.current?.focus(), []);
  const remove = async (record: ClassRecord) => {
    const { id, settings } = record;
    const isConfirmed = await check({
      classId: id,
      change: { removed: settings.course?.activities ?? [id] },
      title: t('trainer.deleteTitle', { title: settings.title }),
      note: `${t('trainer.deleteBody')} ${t('archive:snapshots.deleted')}`,
      confirm: t('trainer.delete'),
      actions: <ArchiveButton record={record} />,
      alwaysAsks: true,
    });
    if (!isConfirmed) return;
    await send(classRoutes.remove({ id }));
    // The focused button is removed along with its class.
    heading.current?.focus();
  };
  const classes = omitActivities(data?.classes ?? []);
  const expired = classes.filter((one) => isExpired(one, Date.now()));
  const renderList = (records: readonly ClassRecord[]) => (
    <ul className="class-list">
      {records.map((one) => (
        <ClassItem
          key={one.id}
          record={one}
          owner={data?.owners[one.settings.owner ?? '']}
          send={send}
          onDelete={() => void remove(one)}
        />
      ))}
    </ul>
  );
  const canCreate = account !== undefined && account.role !== 'lms';
  return (
    <div className="app-screen">
      <main className="app-page trainer" id="main" tabIndex={-1}>
        <header className="app-page-header">
          <h1 ref={heading} tabIndex={-1}>
            {t('trainer.title')}
          </h1>
          <AccountButtons name={account?.name ?? ''} onToken={onToken} />
        </header>
        <DamageNotice />
        <ApiErrorNotice problem={problem ?? failure} />
        {classes.map((one) => (
          <ExpiryWarning key={one.id} record={one} send={send} />
        ))}
        <section aria-labelledby="classes">
          <h2 id="classes">{t('trainer.classes')}</h2>
          {canCreate && (
            <div className="class-tools course-offer">
              <LinkButton kind="primary" href={hrefOf(NEW_COURSE_ROUTE)}>
                {t('courses:new')}
              </LinkButton>
              <LoadArchiveButton onLoaded={refresh} />
            </div>
          )}
          {data === undefined && problem === null && <p role="status">{t('courses:loading')}</p>}
          {data?.classes.length === 0 && <p className="class-quiet">{t('trainer.none')}</p>}
          {renderList(classes.filter((one) => !expired.includes(one)))}
        </section>
        {expired.length > 0 && (
          <section className="expired-classes" aria-labelledby="expired">
            <h2 id="expired">{t('archive:retention.due')}</h2>
            {deletesExpired === false && <p className="class-quiet">{t('archive:retention.dueHint')}</p>}
            {renderList(expired)}
          </section>
        )}
        {account?.role === 'administrator' && <InstructorList />}
        {impactDialog}
      </main>
    </div>
  );
}

function ClassItem(props: {
  readonly record: ClassRecord;
  readonly owner: string | undefined;
  readonly send: SendChange;
  readonly onDelete: () => void;
}) {
  const { t, i18n } = useTranslation(['class', 'courses']);
  const { record, owner } = props;
  const { title, levelId, levelTitles, exam, course } = record.settings;
  const subject = selectTranslation(levelTitles, i18n.language) ?? levelId;
  const facts = [
    course
      ? t(course.isLms ? 'courses:lmsSummary' : 'courses:summary', { count: course.activities.length })
      : exam
        ? `${t('exam.kind')}: ${subject}`
        : subject,
    ...(owner === undefined ? [] : [t('courses:accounts.owner', { name: owner })]),
    formatExpiry(record),
  ];
  return (
    <Card as="li">
      <div>
        <strong>{title}</strong>
        {!course?.isLms && <span className="class-list-pin">{record.pin}</span>}
        <p className="class-quiet">{facts.join(' · ')}</p>
      </div>
      <div className="app-row">
        <LinkButton
          size="small"
          href={hrefOf(getDashboardRoute(record))}
          aria-label={`${t('trainer.open')}: ${title}`}
        >
          {t('trainer.open')}
        </LinkButton>
        <RecordMenu
          record={record}
          send={props.send}
          actions={[{ label: t('trainer.delete'), onAction: props.onDelete }]}
        />
      </div>
    </Card>
  );
}
