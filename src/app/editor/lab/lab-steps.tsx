import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { LevelFileContents } from '../../game/custom-levels/level-store.ts';
import { ErrorSummary } from '../field-errors.tsx';
import { useLevelDraft } from '../use-level-draft.ts';
import { CourseStep } from './course-step.tsx';
import { RepairStep } from './repair-step.tsx';
import { TicketStep } from './ticket-step.tsx';
import { ValidationStep } from './validation-step.tsx';

/** The editor's short form for a lab from the sandbox: ticket, repair, validation and course. */
export function LabSteps() {
  const { t } = useTranslation('lab');
  const { state } = useLevelDraft();
  const [validated, setValidated] = useState<LevelFileContents | null>(null);
  const isIncomplete = state.problems.length > 0 || state.solution.length === 0;
  return (
    <>
      <p className="app-text">{t('page.lead')}</p>
      {/* Until a repair is recorded, the only errors are the remaining steps. */}
      {state.solution.length > 0 && <ErrorSummary />}
      <TicketStep />
      <RepairStep />
      <ValidationStep isIncomplete={isIncomplete} onPassed={setValidated} />
      <CourseStep isIncomplete={isIncomplete} isValidated={validated === state.files} />
    </>
  );
}
