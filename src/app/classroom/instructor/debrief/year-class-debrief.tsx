import { useTranslation } from 'react-i18next';
import type { ClassSnapshot } from '#api';
import type { DeskOverview } from '#classroom';
import { hrefOf } from '../../../platform/routes/route.ts';
import { LinkButton } from '../../../shell/controls/button.tsx';
import { ClassDebriefHeader } from './class-debrief.tsx';
import { useDebriefOptions } from './use-debrief-options.tsx';
import { ClassYears } from './year-views.ts';

/** Compares the years of a class. The instructor can toggle ranking and names. */
export function YearClassDebrief({ snapshot }: { readonly snapshot: ClassSnapshot }) {
  const { t } = useTranslation('class');
  const { isRanked, isNamed, optionFields } = useDebriefOptions();
  const unverified = snapshot.desks.filter(({ doubt }) => doubt !== null).length;
  const classId = snapshot.class.id;
  const renderLink = ({ id }: DeskOverview, name: string) => (
    <LinkButton size="small" href={hrefOf({ screen: 'trainer', classId, view: { seat: id, isPast: true } })}>
      {t('years.open')}
      <span className="u-hidden"> {name}</span>
    </LinkButton>
  );
  return (
    <div className="app-screen">
      <main className="app-page trainer trainer-wide" id="main" tabIndex={-1}>
        <ClassDebriefHeader snapshot={snapshot} />
        {unverified > 0 && <p className="app-notice">{t('debrief.unverified', { count: unverified })}</p>}
        {optionFields}
        <ClassYears
          snapshot={snapshot}
          isRanked={isRanked}
          nameOf={({ name }, index) => (isNamed ? name : t('debrief.desk', { number: index + 1 }))}
          renderLink={renderLink}
        />
      </main>
    </div>
  );
}
