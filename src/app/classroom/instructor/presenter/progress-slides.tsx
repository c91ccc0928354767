import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import {
  type DeskOverview,
  type Gradebook,
  getLevelStorageKey,
  teamRoles,
  withCompletedAttempt,
} from '#classroom';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { JoinDetailsHeader } from '../controls/class-header.tsx';
import { formatAttendance } from '../course/attendance.ts';
import { useObjectiveTitles } from '../data/objective-titles.ts';
import { ClassDesigns } from '../debrief/class-designs.ts';
import { ClassYears } from '../debrief/year-views.ts';
import { ProjectedCluster, ProjectedDeskField } from '../watch/projected-cluster.tsx';
import { BarChart } from './bar-chart.tsx';
import { FittedBox } from './fitted-box.tsx';
import type { LabContent } from './slides.ts';
import { sumCounts, tallyObjectives, tallySubmissions } from './tallies.ts';
import type { Lesson } from './use-lesson.ts';

export function JoinSlide(props: { readonly gradebook: Gradebook; readonly subject: string }) {
  const { course, rows } = props.gradebook;
  return (
    <FittedBox className="presenter-join">
      <JoinDetailsHeader
        isProjected
        title={course.settings.title}
        pin={course.pin}
        subject={props.subject}
        attendance={formatAttendance(rows)}
      />
    </FittedBox>
  );
}

/** Starting an activity moves the whole class, so it takes a button instead of a clicker's key. */
export function ReadySlide({ lesson }: { readonly lesson: Lesson }) {
  const { t } = useTranslation('presenter');
  return (
    <FittedBox className="presenter-statement">
      <p className="class-quiet">{t('upNext')}</p>
      <h1>{lesson.activity.name}</h1>
      {lesson.activity.settings.teams !== undefined && <RoleLegend />}
      <ActionButton kind="primary" onPress={lesson.startActivity}>
        {t('start')}
      </ActionButton>
    </FittedBox>
  );
}

function RoleLegend() {
  const { t } = useTranslation('teams');
  return (
    <dl className="presenter-roles">
      {teamRoles.map((role) => (
        <div key={role}>
          <dt>{t(`role.${role}`)}</dt>
          <dd>{t(`sees.${role}`)}</dd>
        </div>
      ))}
    </dl>
  );
}

export function SubmissionsSlide({ lesson: { gradebook, activity } }: { readonly lesson: Lesson }) {
  const tallies = tallySubmissions(gradebook, activity.id);
  return (
    <FittedBox>
      <h1>{activity.name}</h1>
      <BarChart tallies={tallies} total={sumCounts(tallies)} />
    </FittedBox>
  );
}

interface LabSlideProps {
  readonly title: string;
  readonly content: LabContent;
}

/** Shows how many desks are at each objective or, on request, one desk's cluster. */
export function ObjectivesSlide({ title, content: { snapshot } }: LabSlideProps) {
  const { t } = useTranslation('presenter');
  const [chosen, setChosen] = useState('');
  const titles = useObjectiveTitles(getLevelStorageKey(snapshot.class.settings));
  const seats = snapshot.desks.flatMap(({ id, row }) => (row === null ? [] : id));
  const isTeamLab = snapshot.class.settings.teamSize !== undefined;
  const shown = seats.includes(chosen) ? chosen : '';
  return (
    <FittedBox className="presenter-objectives">
      <h1>{title}</h1>
      <div className="presenter-caption">
        <p className="class-quiet">
          {shown === '' && t(isTeamLab ? 'progress.teams' : 'progress.objectives')}
        </p>
        <ProjectedDeskField seats={seats} value={shown} onChange={setChosen} />
      </div>
      {shown === '' ? (
        <BarChart
          tallies={tallyObjectives(snapshot.desks.map(withCompletedAttempt), titles)}
          total={seats.length}
        />
      ) : (
        <ProjectedCluster key={shown} seatId={shown} />
      )}
      {isTeamLab && shown === '' && <RoleLegend />}
    </FittedBox>
  );
}

/** Compares the designs or the years of the class. */
export function ComparisonSlide({ title, content: { kind, snapshot, firstDesk } }: LabSlideProps) {
  const { t } = useTranslation('class');
  const nameOf = (_: DeskOverview, index: number) => t('projector.desk', { number: firstDesk + index + 1 });
  return (
    <FittedBox>
      <h1>{title}</h1>
      {kind === 'years' ? (
        <ClassYears snapshot={snapshot} nameOf={nameOf} showsMedals={false} />
      ) : (
        <ClassDesigns snapshot={snapshot} nameOf={nameOf} />
      )}
    </FittedBox>
  );
}
