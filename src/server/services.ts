import type { InstructorAccounts } from './accounts/instructor-accounts.ts';
import type { SnapshotService } from './backup/snapshot-service.ts';
import type { LevelProvider } from './classes/level-provider.ts';
import type { CourseService } from './course/course-service.ts';
import type { ExamSource } from './exam/exam-content.ts';
import type { ExamGrader } from './exam/exam-grader.ts';
import type { HostedExamService } from './exam/hosted-exam-service.ts';
import type { SigningKey } from './exam/signing.ts';
import type { AttemptVerifier } from './lab/attempt-verifier.ts';
import type { ClassOverviewService } from './lab/overview.ts';
import type { ClassStore } from './store/class-store.ts';
import type { AttemptAnalyzer } from './verifier/attempt-analyzer.ts';

/** The components that the server's routes share. */
export interface ServerServices {
  readonly store: ClassStore;
  readonly snapshots: SnapshotService;
  readonly accounts: InstructorAccounts;
  readonly attempts: AttemptVerifier;
  readonly analyzer: AttemptAnalyzer;
  readonly overview: ClassOverviewService;
  readonly courses: CourseService;
  readonly exams: HostedExamService;
  readonly grader: ExamGrader;
  readonly signingKey: SigningKey;
  readonly examSource: ExamSource;
  readonly levels: LevelProvider;
  /** Returns how many ms a message that is read now may have waited because the server was stalled. */
  readonly getDelay: () => number;
}
