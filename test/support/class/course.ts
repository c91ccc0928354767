import type { ClassRecord, CourseProgress, Gradebook, LabState } from '#classroom';
import { InstructorClient } from './instructor-client.ts';

/** Drives one course through the instructor's API. */
export class CourseClient {
  readonly record: ClassRecord;
  readonly labs: readonly string[];
  private readonly instructor: InstructorClient;

  private constructor(instructor: InstructorClient, record: ClassRecord) {
    this.instructor = instructor;
    this.record = record;
    this.labs = record.settings.course?.labs ?? [];
  }

  static async create(instructor: InstructorClient, levelIds: readonly string[]): Promise<CourseClient> {
    const request = { title: 'Clustering', levelIds, keptDays: 90 };
    return new CourseClient(instructor, await instructor.request('POST', 'trainer/courses', request));
  }

  gradebook(): Promise<Gradebook> {
    return this.instructor.request('GET', `trainer/courses/${this.record.id}`);
  }

  setLab(index: number, state: LabState): Promise<unknown> {
    return this.instructor.request('POST', `trainer/courses/${this.record.id}/labs/${this.labs[index]}`, {
      state,
    });
  }

  setRule(rule: string): Promise<unknown> {
    return this.instructor.request('POST', `trainer/courses/${this.record.id}/rule`, { rule });
  }
}

/** A trainee's API client for a course. */
export class CourseTrainee {
  readonly token: string;
  private readonly client: InstructorClient;

  private constructor(url: string, token: string) {
    this.token = token;
    this.client = new InstructorClient(url).setToken(token);
  }

  static async join(url: string, pin: string, name: string, code?: string): Promise<CourseTrainee> {
    const request = { pin, name, ...(code === undefined ? {} : { password: code }) };
    const { token } = await new InstructorClient(url).request<{ token: string }>('POST', 'join', request);
    return new CourseTrainee(url, token);
  }

  progress(): Promise<CourseProgress> {
    return this.client.request('GET', 'course');
  }

  enter(labId: string | undefined): Promise<{ readonly pin: string; readonly token: string }> {
    return this.client.request('POST', `course/labs/${labId}`, {});
  }
}
