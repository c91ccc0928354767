import type { SeatRequest } from '#api';
import type {
  ClassRecord,
  DeskOverview,
  InstructorCommand,
  InstructorCommandBody,
  NewClassRequest,
} from '#classroom';
import type { ExamSessionOverview, ExamSessionSettings } from '#exam';
import { getBuiltInLevel } from '../../levels/support.ts';

interface ErrorBody {
  readonly code: string;
}

/** An API client that acts as an instructor. It retries requests after network errors and HTTP 503. */
export class InstructorClient {
  private readonly url: string;
  private token = '';

  constructor(url: string) {
    this.url = url;
  }

  async request<T>(method: string, path: string, body?: unknown): Promise<T> {
    const headers = {
      authorization: `Bearer ${this.token}`,
      ...(body === undefined ? {} : { 'content-type': 'application/json' }),
    };
    const sent = body === undefined ? {} : { body: JSON.stringify(body) };
    for (let tries = 0; ; tries++) {
      try {
        const signal = AbortSignal.timeout(10_000);
        const response = await fetch(`${this.url}/class/${path}`, { method, headers, signal, ...sent });
        const answer = (await response.json()) as T & ErrorBody;
        if (response.ok) return answer;
        throw new RejectedRequestError(response.status, answer.code);
      } catch (error) {
        if ((error instanceof RejectedRequestError && error.status !== 503) || tries === 900) throw error;
        await new Promise((done) => setTimeout(done, 100));
      }
    }
  }

  /** Uses this bearer token for subsequent requests. */
  setToken(token: string): this {
    this.token = token;
    return this;
  }

  /** Signs in as the administrator unless `name` is given, and returns the session's token. */
  async signIn(password: string, name?: string): Promise<string> {
    this.token = (await this.request<{ token: string }>('POST', 'trainer', { name, password })).token;
    return this.token;
  }

  addInstructor(name: string): Promise<{ readonly id: string; readonly password: string }> {
    return this.request('POST', 'trainer/instructors', { name });
  }

  createClass(overrides: Partial<NewClassRequest> = {}): Promise<ClassRecord> {
    const level = getBuiltInLevel('06-somebody-elses-cluster');
    const defaults = { title: 'Trial', levelId: level.id, level, seeds: 'own', clock: 'own' };
    return this.request('POST', 'trainer/classes', { ...defaults, ...overrides });
  }

  /** Unlike the server's default, the session shows each candidate's review immediately. */
  createExamSession(overrides: Partial<ExamSessionSettings> = {}): Promise<ClassRecord> {
    const defaults = {
      title: 'Exam',
      examId: 'clusters-in-brief',
      password: '',
      draw: 'same',
      keptDays: 365,
      holdReview: false,
    };
    return this.request('POST', 'trainer/exams', {
      ...defaults,
      from: Date.now() - 60_000,
      until: Date.now() + 3_600_000,
      ...overrides,
    });
  }

  async listRequests(classId: string): Promise<readonly SeatRequest[]> {
    return (await this.request<{ requests: SeatRequest[] }>('GET', `trainer/classes/${classId}/requests`))
      .requests;
  }

  /** Answers the given requests for admission, or all that are pending. */
  async answerRequests(
    classId: string,
    isAdmitted: boolean,
    requests?: readonly SeatRequest[],
  ): Promise<void> {
    const ids = (requests ?? (await this.listRequests(classId))).map(({ id }) => id);
    await this.request('POST', `trainer/classes/${classId}/requests`, { ids, isAdmitted });
  }

  /** Lets new names join, as after the first start of an exam has locked admission. */
  async unlock(classId: string): Promise<void> {
    await this.request('POST', `trainer/classes/${classId}/admission`, { isLocked: false });
  }

  getExamSession(classId: string): Promise<ExamSessionOverview> {
    return this.request('GET', `trainer/exams/${classId}`);
  }

  sendCommand(classId: string, body: InstructorCommandBody): Promise<{ readonly n: number }> {
    return this.request('POST', `trainer/classes/${classId}/orders`, body);
  }

  async listCommands(classId: string): Promise<readonly InstructorCommand[]> {
    return (
      await this.request<{ orders: readonly InstructorCommand[] }>('GET', `trainer/classes/${classId}/orders`)
    ).orders;
  }

  async desks(classId: string, query: '' | '?live' = ''): Promise<readonly DeskOverview[]> {
    return (
      await this.request<{ desks: readonly DeskOverview[] }>(
        'GET',
        `trainer/classes/${classId}/desks${query}`,
      )
    ).desks;
  }
}

/** An error response from the class server. The message is the error code. */
export class RejectedRequestError extends Error {
  readonly status: number;
  constructor(status: number, code: string) {
    super(code);
    this.status = status;
  }
}
