import { useTranslation } from 'react-i18next';
import type { ClassSnapshot } from '#api';
import type { DeskOverview } from '#classroom';
import { hrefOf } from '../../../platform/routes/route.ts';
import { LinkButton } from '../../../shell/controls/button.tsx';
import { Card } from '../../../shell/controls/card.tsx';
import { formatDesignScores } from '../../../shell/design-scores-text.ts';
import { MedalBadge } from '../../../shell/medal-badge.tsx';
import { formatDeskStatus } from '../dashboard/desk-status-text.ts';
import { ClassDebriefHeader } from './class-debrief.tsx';
import { ClassDesigns, findSubmittedScore } from './class-designs.ts';
import { useDebriefOptions } from './use-debrief-options.tsx';

/** Ranks by points, and then by expected downtime. */
const compareDesks = (a: DeskOverview, b: DeskOverview): number => {
  const downtimeOf = ({ row }: DeskOverview) => row?.design?.downtimeMinutes ?? Number.MAX_SAFE_INTEGER;
  return (
    (findSubmittedScore(b)?.points ?? 0) - (findSubmittedScore(a)?.points ?? 0) ||
    downtimeOf(a) - downtimeOf(b)
  );
};

/** Shows all designs in a class on one plot. The instructor can toggle ranking and names. */
export function ChallengeClassDebrief({ snapshot }: { readonly snapshot: ClassSnapshot }) {
  const { t } = useTranslation('class');
  const { isRanked, isNamed, optionFields } = useDebriefOptions();
  const desks = snapshot.desks.filter(
    ({ row, doubt, isVerifying }) => (row !== null || isVerifying) && doubt === null,
  );
  const unverified = snapshot.desks.filter(({ doubt }) => doubt !== null).length;
  const nameOf = (desk: DeskOverview) =>
    isNamed ? desk.name : t('debrief.desk', { number: snapshot.desks.indexOf(desk) + 1 });
  return (
    <div className="app-screen">
      <main className="app-page trainer trainer-wide" id="main" tabIndex={-1}>
        <ClassDebriefHeader snapshot={snapshot} />
        {unverified > 0 && <p className="app-notice">{t('debrief.unverified', { count: unverified })}</p>}
        {optionFields}
        <ClassDesigns snapshot={snapshot} nameOf={nameOf} />
        <ul className="class-list">
          {(isRanked ? desks.toSorted(compareDesks) : desks).map((desk) => {
            const medal = findSubmittedScore(desk)?.medal ?? 'none';
            const design = desk.row?.design;
            return (
              <Card as="li" key={desk.id}>
                <div>
                  <strong>{nameOf(desk)}</strong> {medal !== 'none' && <MedalBadge medal={medal} />}
                  <p className="class-quiet">
                    {formatDeskStatus(desk, snapshot.clock)}
                    {design && ` · ${formatDesignScores(design)}`}
                  </p>
                </div>
                <LinkButton
                  size="small"
                  href={hrefOf({
                    screen: 'trainer',
                    classId: snapshot.class.id,
                    view: { seat: desk.id, isPast: true },
                  })}
                >
                  {t('debrief.whole')}
                  <span className="u-hidden"> {nameOf(desk)}</span>
                </LinkButton>
              </Card>
            );
          })}
        </ul>
      </main>
    </div>
  );
}
