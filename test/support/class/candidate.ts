import type {
  CandidateExamStatus,
  ExamAction,
  ExamQuestion,
  HostedExamResult,
  LabRun,
  OpenExamResponse,
  TimedExamAction,
} from '#exam';
import type { CompiledLevel } from '#levels';
import { InstructorClient } from './instructor-client.ts';

/** An exam candidate that sends the same API requests as the browser. */
export class Candidate {
  readonly name: string;
  private readonly client: InstructorClient;
  private sent: TimedExamAction[] = [];
  seat: OpenExamResponse<CompiledLevel> | null = null;

  constructor(url: string, name: string) {
    this.name = name;
    this.client = new InstructorClient(url);
  }

  /** Joins an exam session and starts the exam. */
  static async start(url: string, pin: string, name: string): Promise<Candidate> {
    const candidate = new Candidate(url, name);
    await candidate.join(pin);
    await candidate.begin();
    return candidate;
  }

  /** Opens each lab and submits the run that `runOf` returns for it. */
  async submitLabs(runOf: (levelId: string, seed: number) => LabRun): Promise<void> {
    for (const [index, task] of (this.seat?.paper?.sitting.tasks ?? []).entries()) {
      if (task.kind !== 'room') continue;
      await this.act(0, { act: 'goTo', task: index }, { act: 'beginRoom' });
      await this.send(0, { [task.id]: runOf(task.id, task.seed) });
    }
  }

  async join(pin: string, password = ''): Promise<void> {
    const { token } = await this.client.request<{ token: string }>('POST', 'join', {
      pin,
      name: this.name,
      password,
    });
    this.client.setToken(token);
  }

  /** Uses a seat that was obtained elsewhere, such as through a course. */
  setToken(token: string): this {
    this.client.setToken(token);
    return this;
  }

  async begin(): Promise<OpenExamResponse<CompiledLevel>> {
    const seat = await this.client.request<OpenExamResponse<CompiledLevel>>('POST', 'exam/begin', {});
    this.seat = seat;
    return seat;
  }

  /** Records actions and sends them to the server. `at` is the elapsed exam time in ms. */
  act(at: number, ...acts: readonly ExamAction[]): Promise<CandidateExamStatus> {
    const from = this.sent.length;
    this.sent.push(...acts.map((act) => ({ at, act })));
    return this.send(from);
  }

  send(from: number, rooms: Readonly<Record<string, LabRun>> = {}): Promise<CandidateExamStatus> {
    return this.client.request('POST', 'exam/news', { from, acts: this.sent.slice(from), rooms });
  }

  /** Answers each question correctly, skipping those for which `shouldAnswer` returns false. */
  answerAll(
    at: number,
    originals: readonly ExamQuestion[],
    shouldAnswer = (_: string) => true,
  ): Promise<CandidateExamStatus> {
    const { sitting, items } = this.seat?.paper ?? { sitting: { tasks: [] }, items: [] };
    const acts = items.flatMap((delivered): readonly ExamAction[] => {
      const task = sitting.tasks.findIndex(({ id }) => id === delivered.id);
      const question = delivered.text['en']?.question;
      const original = originals.find(({ text }) => text['en']?.question === question);
      if (original === undefined || !shouldAnswer(original.id)) return [];
      return [
        { act: 'goTo', task },
        { act: 'answer', answer: findCorrectAnswer(delivered, original) },
      ];
    });
    return this.act(at, ...acts);
  }

  result(): Promise<HostedExamResult<CompiledLevel>> {
    return this.client.request('GET', 'exam/result');
  }

  request<T>(method: string, path: string, body?: unknown): Promise<T> {
    return this.client.request(method, path, body);
  }
}

/**
 * Returns the correct option letters for a delivered question by matching its option text against the
 * original.
 */
function findCorrectAnswer(delivered: ExamQuestion, original: ExamQuestion): readonly string[] {
  const { options: sent = {}, partners = {} } = delivered.text['en'] ?? {};
  const letterOf = (texts: Readonly<Record<string, string>>, label: string | undefined) =>
    Object.entries(texts).find(([, text]) => text === label)?.[0] ?? '';
  const text = original.text['en'];
  if (delivered.kind === 'match')
    return delivered.options.map(({ id }) => {
      const originalOption = original.options.find((option) => text?.options[option.id] === sent[id]);
      return letterOf(partners, text?.partners?.[originalOption?.id ?? '']);
    });
  return original.options
    .filter(({ isRight }) => isRight || delivered.kind === 'sequence')
    .map(({ id }) => letterOf(sent, text?.options[id]));
}
