import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ClassSnapshot } from '#api';
import type { DeskOverview } from '#classroom';
import { formatNumber, t as translate } from '#i18n';
import { Card } from '../../../shell/controls/card.tsx';
import { ClassHeader } from '../controls/class-header.tsx';
import { ClassDesigns, findSubmittedScore } from '../debrief/class-designs.ts';
import { ClassYears } from '../debrief/year-views.ts';
import { ProjectedCluster, ProjectedDeskField } from './projected-cluster.tsx';

interface ProjectorProps {
  readonly snapshot: ClassSnapshot;
}

interface Figure {
  readonly name: string;
  readonly value: number;
  readonly all: number;
}

const numberDesk = (_: DeskOverview, index: number) =>
  translate('class:projector.desk', { number: index + 1 });

/** Shows anonymous class totals and one desk's cluster. */
export function LabProjector({ snapshot }: ProjectorProps) {
  const { t } = useTranslation('class');
  const [chosen, setChosen] = useState<string | null>(null);
  const seats = snapshot.desks.flatMap(({ id, row }) => (row === null ? [] : [id]));
  const shown = chosen === '' || seats.includes(chosen ?? '') ? (chosen ?? '') : (seats[0] ?? '');
  const sum = (field: 'met' | 'objectives' | 'served' | 'users') =>
    snapshot.desks.reduce((total, { row }) => total + (row?.[field] ?? 0), 0);
  const figures = [
    { name: t('projector.met'), value: sum('met'), all: sum('objectives') },
    { name: t('projector.served'), value: sum('served'), all: sum('users') },
  ];
  return (
    <ProjectorPage snapshot={snapshot}>
      <Figures snapshot={snapshot} figures={figures} />
      {seats.length > 0 && <ProjectedDeskField seats={seats} value={shown} onChange={setChosen} />}
      {shown !== '' && <ProjectedCluster key={shown} seatId={shown} />}
    </ProjectorPage>
  );
}

/** Compares the designs of a class anonymously. */
export function DesignProjector({ snapshot }: ProjectorProps) {
  const { t } = useTranslation('class');
  const all = snapshot.desks.length;
  const submitted = snapshot.desks.flatMap((desk) => findSubmittedScore(desk) ?? []);
  const figures = [
    { name: t('designs.submitted'), value: submitted.length, all },
    { name: t('designs.gold'), value: submitted.filter(({ medal }) => medal === 'gold').length, all },
  ];
  return (
    <ProjectorPage snapshot={snapshot}>
      <div className="projector-challenge">
        <ClassDesigns snapshot={snapshot} nameOf={numberDesk} />
        <Figures snapshot={snapshot} figures={figures} />
      </div>
    </ProjectorPage>
  );
}

/** Compares the years of a class anonymously. A small header leaves room for the rows. */
export function YearProjector({ snapshot }: ProjectorProps) {
  return (
    <ProjectorPage snapshot={snapshot} hasSmallHeader>
      <ClassYears snapshot={snapshot} nameOf={numberDesk} />
    </ProjectorPage>
  );
}

function ProjectorPage(
  props: ProjectorProps & { readonly hasSmallHeader?: true; readonly children: ReactNode },
) {
  const className = `app-page trainer trainer-wide${props.hasSmallHeader ? '' : ' projector'}`;
  return (
    <div className="app-screen">
      <main className={className} id="main" tabIndex={-1}>
        <ClassHeader snapshot={props.snapshot} isProjected />
        {props.children}
      </main>
    </div>
  );
}

/** Shows the number of desks that have started, followed by the given figures. */
function Figures({ snapshot: { desks }, figures }: ProjectorProps & { readonly figures: readonly Figure[] }) {
  const { t } = useTranslation('class');
  const started = desks.filter(({ row }) => row !== null).length;
  return (
    <dl className="projector-figures">
      {[{ name: t('projector.desks'), value: started, all: desks.length }, ...figures].map(
        ({ name, value, all }) => (
          <Card key={name}>
            <dt>{name}</dt>
            <dd>
              {formatNumber(value)} <small>/ {formatNumber(all)}</small>
            </dd>
            <dd className="projector-bar" aria-hidden="true">
              <span style={{ inlineSize: `${(100 * value) / Math.max(1, all)}%` }} />
            </dd>
          </Card>
        ),
      )}
    </dl>
  );
}
