import { useTranslation } from 'react-i18next';
import { selectTranslation } from '#i18n';
import { CourseScreen } from '../home/course/course-screen.tsx';
import { StepLink, useNextStep } from '../shell/continue-link.tsx';
import { Card } from '../shell/controls/card.tsx';
import { GradeTable } from './grade-table.tsx';
import type { PackageAttempt } from './package-attempt.ts';

/** The start page of a package with several steps: a plan's or module's outline, or else the course map. */
export function PackageOverview(props: {
  readonly attempt: PackageAttempt;
  readonly unknown: string | null;
  readonly moduleId: string | undefined;
}) {
  const { t, i18n } = useTranslation('lms');
  const { attempt } = props;
  const { outline } = attempt.config;
  const next = useNextStep();
  if (outline === undefined)
    return (
      <CourseScreen unknown={props.unknown} moduleId={props.moduleId}>
        <Card as="details" className="lms-grade-summary">
          <summary>{t('grades.title')}</summary>
          <GradeTable attempt={attempt} />
        </Card>
      </CourseScreen>
    );
  return (
    <div className="app-screen">
      <main className="app-page" id="main" tabIndex={-1}>
        <header className="app-page-header">
          <h1>{selectTranslation(outline.titles, i18n.language)}</h1>
          {next !== null && <StepLink step={next} kind="primary" />}
        </header>
        <GradeTable attempt={attempt} />
      </main>
    </div>
  );
}
