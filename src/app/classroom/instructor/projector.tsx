import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { formatNumber } from '#i18n';
import { Card } from '../../shell/controls/card.tsx';
import { ClassDesigns, findSubmittedScore } from './class-designs.ts';
import { ClassHeader } from './class-header.tsx';
import { ProjectedCluster, ProjectedDeskField } from './projected-cluster.tsx';
import type { ClassSnapshot } from './use-class.ts';
import { ClassYears } from './year-views.ts';

/** Shows anonymous class totals and one desk's cluster, or the class's designs, for display on a projector. */
export function ProjectorView({ snapshot }: { readonly snapshot: ClassSnapshot }) {
  const { t } = useTranslation('class');
  const [chosen, setChosen] = useState<string | null>(null);
  const seats = snapshot.desks.flatMap(({ id, row }) => (row === null ? [] : [id]));
  const shown = chosen === '' || seats.includes(chosen ?? '') ? (chosen ?? '') : (seats[0] ?? '');
  const rows = snapshot.desks.flatMap(({ row }) => row ?? []);
  const sum = (value: (row: (typeof rows)[number]) => number) =>
    rows.reduce((total, row) => total + value(row), 0);
  const { isChallenge = false } = snapshot.class.settings;
  const submitted = snapshot.desks.flatMap((desk) => findSubmittedScore(desk) ?? []);
  const gold = submitted.filter(({ medal }) => medal === 'gold');
  const figures = [
    { name: t('projector.desks'), value: rows.length, all: snapshot.desks.length },
    ...(isChallenge
      ? [
          { name: t('designs.submitted'), value: submitted.length, all: snapshot.desks.length },
          { name: t('designs.gold'), value: gold.length, all: snapshot.desks.length },
        ]
      : [
          {
            name: t('projector.met'),
            value: sum(({ met }) => met),
            all: sum(({ objectives }) => objectives),
          },
          { name: t('projector.served'), value: sum(({ served }) => served), all: sum(({ users }) => users) },
        ]),
  ];
  return (
    <div className="app-screen">
      <main className="app-page trainer trainer-wide projector" id="main" tabIndex={-1}>
        <ClassHeader snapshot={snapshot} />
        <div className={isChallenge ? 'projector-challenge' : undefined}>
          {isChallenge && (
            <ClassDesigns
              snapshot={snapshot}
              nameOf={(_, index) => t('projector.desk', { number: index + 1 })}
            />
          )}
          <dl className="projector-figures">
            {figures.map(({ name, value, all }) => (
              <Card key={name}>
                <dt>{name}</dt>
                <dd>
                  {formatNumber(value)} <small>/ {formatNumber(all)}</small>
                </dd>
                <dd className="projector-bar" aria-hidden="true">
                  <span style={{ inlineSize: `${(100 * value) / Math.max(1, all)}%` }} />
                </dd>
              </Card>
            ))}
          </dl>
        </div>
        {!isChallenge && seats.length > 0 && (
          <ProjectedDeskField seats={seats} value={shown} onChange={setChosen} />
        )}
        {!isChallenge && shown !== '' && <ProjectedCluster key={shown} seatId={shown} />}
      </main>
    </div>
  );
}

/** Compares the years of a class anonymously, for display on a projector. A small header leaves room for the rows. */
export function YearProjectorView({ snapshot }: { readonly snapshot: ClassSnapshot }) {
  const { t } = useTranslation('class');
  return (
    <div className="app-screen">
      <main className="app-page trainer trainer-wide" id="main" tabIndex={-1}>
        <ClassHeader snapshot={snapshot} />
        <ClassYears snapshot={snapshot} nameOf={(_, index) => t('projector.desk', { number: index + 1 })} />
      </main>
    </div>
  );
}
