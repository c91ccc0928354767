import {
  type AttemptResult,
  type CourseProgress,
  type Gradebook,
  type GradebookCell,
  type GradebookRow,
  type GradingRule,
  type Seat,
  selectCountedAttempt,
} from '#classroom';
import type { AttemptVerifier } from '../attempt-verifier.ts';
import type { ClassStore, ReportedDeskState } from '../store/class-store.ts';
import { type Course, type CourseService, labSeatId } from './course-service.ts';

/** What the database holds about one seat in a lab. */
interface SeatRecord {
  readonly state: ReportedDeskState;
  readonly results: AttemptResult[];
  readonly endedAttempts: number;
}

/** Builds a course's results from the stored results of its labs. */
export class GradebookService {
  private readonly store: ClassStore;
  private readonly courses: CourseService;
  private readonly attempts: AttemptVerifier;

  constructor(store: ClassStore, courses: CourseService, attempts: AttemptVerifier) {
    this.store = store;
    this.courses = courses;
    this.attempts = attempts;
  }

  async ofCourse(course: Course): Promise<Gradebook> {
    const [labs, trainees] = await Promise.all([
      this.courses.listLabs(course),
      this.store.seatsOf(course.id),
    ]);
    const records = await Promise.all(labs.map(({ id }) => this.readRecords('class', id)));
    const rows = trainees.map((trainee) =>
      this.buildRow(trainee, labs, course.settings.course.rule, (seat, lab) => records[lab]?.get(seat)),
    );
    return { course, labs, rows: await Promise.all(rows) };
  }

  async ofTrainee(course: Course, trainee: Seat): Promise<CourseProgress> {
    const labs = await this.courses.listLabs(course);
    const records = await Promise.all(
      labs.map(({ id }) => this.readRecords('seat', labSeatId(id, trainee.id))),
    );
    const { rule } = course.settings.course;
    const row = await this.buildRow(trainee, labs, rule, (seat, lab) => records[lab]?.get(seat));
    return { title: course.settings.title, rule, labs, trainee: row };
  }

  private async buildRow(
    { id, name }: Seat,
    labs: readonly { readonly id: string }[],
    rule: GradingRule,
    findRecord: (seat: string, labIndex: number) => SeatRecord | undefined,
  ): Promise<GradebookRow> {
    const cells = labs.map(async (lab, index): Promise<GradebookCell | null> => {
      const seat = labSeatId(lab.id, id);
      const record = findRecord(seat, index);
      if (record === undefined) return null;
      const attempts = await this.listEndedAttempts(seat, record);
      return { seat, attempts, attempt: record.state.attempt, counted: selectCountedAttempt(attempts, rule) };
    });
    return { id, name, code: this.courses.personalCodeOf(id), cells: await Promise.all(cells) };
  }

  /** Replays an attempt only if its result is missing, for example because the server stopped too early. */
  private async listEndedAttempts(
    seatId: string,
    { state, results, endedAttempts }: SeatRecord,
  ): Promise<readonly AttemptResult[]> {
    const seat = results.length < endedAttempts ? await this.store.seatBy('id', seatId) : null;
    if (seat === null) return results;
    const verified = await this.attempts.verifyThrough(seat, state);
    return verified.filter(({ attempt }) => attempt < state.attempt || state.isFinished === true);
  }

  /** Reads the records of one seat or of a whole lab, by seat ID. A seat without any progress is omitted. */
  private async readRecords(
    column: 'seat' | 'class',
    value: string,
  ): Promise<ReadonlyMap<string, SeatRecord>> {
    const { database } = this.store;
    const states = await database.all(
      `select seat, body, (select count(*) from past_states where past_states.seat = states.seat) as past
        from states where ${column} = $1`,
      value,
    );
    const records = new Map(
      states.map((row): [string, SeatRecord] => {
        const state = JSON.parse(String(row['body'])) as ReportedDeskState;
        const endedAttempts = Number(row['past']) + Number(state.isFinished === true);
        return [String(row['seat']), { state, results: [], endedAttempts }];
      }),
    );
    const results = await database.all(
      `select seat, body from attempt_results where seat in (select seat from states where ${column} = $1)
        order by attempt`,
      value,
    );
    for (const row of results)
      records.get(String(row['seat']))?.results.push(JSON.parse(String(row['body'])) as AttemptResult);
    return records;
  }
}
