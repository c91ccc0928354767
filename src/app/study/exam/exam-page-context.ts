import { createContext, useContext } from 'react';
import type { Exam, ExamObjective, ExamQuestion } from '#exam';
import type { CompiledLevel } from '#levels';
import type { Route } from '../../platform/routes/route.ts';
import type { LevelTitleAndSummary } from '../../platform/store/custom-level-index.ts';
import type { RunRecord } from '../../platform/store/runs.ts';

/** The data and navigation that let self-administered and hosted exams share the same pages. */
export interface ExamPageContext {
  readonly exam: Exam;
  readonly objectives: readonly ExamObjective[];
  /** The questions as they are presented to the candidate. */
  readonly items: readonly ExamQuestion[];
  /** Returns the route to the exam or one of its subpages, such as `room` or a result. */
  readonly pageOf: (...page: readonly string[]) => Route;
  /** The route for leaving the exam to resume it later. Null if the candidate cannot leave. */
  readonly wayOut: Route | null;
  readonly textOf: (levelId: string) => LevelTitleAndSummary & { readonly minutes?: number };
  readonly rooms: LabStorage;
}

/** Defines how lab levels are loaded and where their runs are stored until the exam is graded. */
export interface LabStorage {
  readonly load: (levelId: string) => Promise<CompiledLevel>;
  readonly keyOf: (levelId: string) => string;
  /** Called each time a run is saved. */
  readonly onSaved?: (run: RunRecord) => void;
}

const EnvironmentContext = createContext<ExamPageContext | null>(null);

export const ExamPageContextProvider = EnvironmentContext.Provider;

export function useExamPageContext(): ExamPageContext {
  const environment = useContext(EnvironmentContext);
  if (environment === null) throw new Error('useExamPageContext requires an ExamPageContextProvider');
  return environment;
}
