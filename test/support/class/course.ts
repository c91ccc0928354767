import type {
  ActivityState,
  ActivityUpdate,
  ChangeImpact,
  ClassFindings,
  ClassRecord,
  CourseProgress,
  Gradebook,
  PlannedActivity,
  ProposedChange,
} from '#classroom';
import type { Command, ScoreReport } from '#domain';
import { DAY_MS } from '#kernel';
import { pollUntil } from './crash-test.ts';
import { DeskClient } from './desk-client.ts';
import { InstructorClient } from './instructor-client.ts';
import { solutionOf } from './solution.ts';

/** Drives one course through the instructor's API. */
export class CourseClient {
  readonly record: ClassRecord;
  readonly activities: readonly string[];
  readonly path: string;
  private readonly instructor: InstructorClient;

  private constructor(instructor: InstructorClient, record: ClassRecord) {
    this.instructor = instructor;
    this.record = record;
    this.activities = record.settings.course?.activities ?? [];
    this.path = `trainer/courses/${record.id}`;
  }

  /** A string in `planned` is a lab's level ID. */
  static async create(
    instructor: InstructorClient,
    planned: readonly (string | PlannedActivity)[],
  ): Promise<CourseClient> {
    const activities = planned.map((one) => (typeof one === 'string' ? { lab: one } : one));
    const request = { title: 'Clustering', activities, keptDays: 90 };
    return new CourseClient(instructor, await instructor.request('POST', 'trainer/courses', request));
  }

  gradebook(): Promise<Gradebook> {
    return this.instructor.request('GET', `trainer/classes/${this.record.id}/gradebook`);
  }

  async codeOf(name: string): Promise<string> {
    return (await this.gradebook()).rows.find((row) => row.name === name)?.code ?? '';
  }

  impact(change: ProposedChange): Promise<ChangeImpact> {
    return this.instructor.request('POST', `trainer/classes/${this.record.id}/impact`, change);
  }

  /** Waits until every run has been analyzed. */
  async findings(id = this.record.id): Promise<ClassFindings> {
    for (;;) {
      const findings = await this.instructor.request<ClassFindings>('GET', `trainer/classes/${id}/findings`);
      if (findings.pending === 0) return findings;
    }
  }

  update(index: number, update: ActivityUpdate): Promise<unknown> {
    return this.instructor.request('POST', `${this.path}/activities/${this.activities[index]}`, update);
  }

  setState(index: number, state: ActivityState): Promise<unknown> {
    return this.update(index, { state });
  }

  setRule(rule: string): Promise<unknown> {
    return this.instructor.request('POST', this.path, { rule });
  }
}

/** A trainee's API client for a course. */
export class CourseTrainee {
  readonly token: string;
  private readonly client: InstructorClient;
  private readonly url: string;

  private constructor(url: string, token: string) {
    this.token = token;
    this.url = url;
    this.client = new InstructorClient(url).setToken(token);
  }

  static async join(url: string, pin: string, name: string, code?: string): Promise<CourseTrainee> {
    const request = { pin, name, ...(code === undefined ? {} : { password: code }) };
    const { token } = await new InstructorClient(url).request<{ token: string }>('POST', 'join', request);
    return new CourseTrainee(url, token);
  }

  /** Solves a lab or idles until its deadline, and waits for the result. Returns the trainee's own report. */
  async play(
    labId: string | undefined,
    attempt: number,
    isSolved: boolean,
    firstCommands: readonly Command[] = [],
  ): Promise<ScoreReport> {
    const { token } = await this.enter(labId);
    const client = await DeskClient.open(this.url, token, { orders: [], have: 0, restarts: attempt - 1 });
    const { session } = client.desk;
    for (const command of firstCommands) session.submit(command);
    if (isSolved) client.play(solutionOf(session.level, session.seed));
    client.play({ entries: [], endMs: session.frame().world.now + DAY_MS });
    const hasResult = async () =>
      (await this.progress()).trainee.cells.some(
        (cell) => cell?.seat === client.seat.id && cell.attempts.length === attempt,
      );
    await pollUntil(hasResult, 'the result of an attempt');
    client.close();
    return session.report();
  }

  progress(): Promise<CourseProgress> {
    return this.client.request('GET', 'course');
  }

  enter(
    activityId: string | undefined,
    isFollowing = false,
    attempt?: number,
  ): Promise<{ readonly pin: string; readonly token: string }> {
    return this.client.request('POST', `course/activities/${activityId}`, { isFollowing, attempt });
  }
}
