import type { ClassRecord, DeskOverview, NewClass, Order, OrderBody } from '#classroom';
import type { HeldOverview, NewHeldExam } from '#exam';
import { levelCalled } from '../../levels/support.ts';

interface Problem {
  readonly code: string;
}

/** An API client that acts as an instructor. It retries requests after network errors and HTTP 503. */
export class Trainer {
  private readonly url: string;
  private token = '';

  constructor(url: string) {
    this.url = url;
  }

  async ask<T>(method: string, path: string, body?: unknown): Promise<T> {
    const headers = {
      authorization: `Bearer ${this.token}`,
      ...(body === undefined ? {} : { 'content-type': 'application/json' }),
    };
    const sent = body === undefined ? {} : { body: JSON.stringify(body) };
    for (let tries = 0; ; tries++) {
      try {
        const signal = AbortSignal.timeout(10_000);
        const response = await fetch(`${this.url}/class/${path}`, { method, headers, signal, ...sent });
        const answer = (await response.json()) as T & Problem;
        if (response.ok) return answer;
        throw new Refused(response.status, answer.code);
      } catch (error) {
        if ((error instanceof Refused && error.status !== 503) || tries === 900) throw error;
        await new Promise((done) => setTimeout(done, 100));
      }
    }
  }

  /** Uses this bearer token for subsequent requests. */
  takeToken(token: string): this {
    this.token = token;
    return this;
  }

  async logOn(password: string): Promise<void> {
    this.token = (await this.ask<{ token: string }>('POST', 'trainer', { password })).token;
  }

  makeClass(wanted: Partial<NewClass> = {}): Promise<ClassRecord> {
    const level = levelCalled('06-somebody-elses-cluster');
    const usual = { title: 'Trial', levelId: level.id, level, seeds: 'own', clock: 'own' };
    return this.ask('POST', 'trainer/classes', { ...usual, ...wanted });
  }

  makeSitting(wanted: Partial<NewHeldExam> = {}): Promise<ClassRecord> {
    const usual = { title: 'Exam', examId: 'clusters-in-brief', password: '', draw: 'same', keptDays: 365 };
    return this.ask('POST', 'trainer/exams', {
      ...usual,
      from: Date.now() - 60_000,
      until: Date.now() + 3_600_000,
      ...wanted,
    });
  }

  sitting(classId: string): Promise<HeldOverview> {
    return this.ask('GET', `trainer/exams/${classId}`);
  }

  order(classId: string, body: OrderBody): Promise<{ readonly n: number }> {
    return this.ask('POST', `trainer/classes/${classId}/orders`, body);
  }

  async orders(classId: string): Promise<readonly Order[]> {
    return (await this.ask<{ orders: readonly Order[] }>('GET', `trainer/classes/${classId}/orders`)).orders;
  }

  async desks(classId: string, query: '' | '?live' = ''): Promise<readonly DeskOverview[]> {
    return (
      await this.ask<{ desks: readonly DeskOverview[] }>('GET', `trainer/classes/${classId}/desks${query}`)
    ).desks;
  }
}

/** An error response from the class server. The message is the error code. */
export class Refused extends Error {
  readonly status: number;
  constructor(status: number, code: string) {
    super(code);
    this.status = status;
  }
}
