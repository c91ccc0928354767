import type { Act, HeldNow, HeldResult, HeldSeat, PracticeItem, RoomRun, TimedAct } from '#exam';
import type { CompiledLevel } from '#levels';
import { Trainer } from './trainer.ts';

/** An exam candidate that sends the same API requests as the browser. */
export class Candidate {
  readonly name: string;
  private readonly line: Trainer;
  private sent: TimedAct[] = [];
  seat: HeldSeat<CompiledLevel> | null = null;

  constructor(url: string, name: string) {
    this.name = name;
    this.line = new Trainer(url);
  }

  /** Joins an exam session and starts the exam. */
  static async start(url: string, pin: string, name: string): Promise<Candidate> {
    const candidate = new Candidate(url, name);
    await candidate.join(pin);
    await candidate.begin();
    return candidate;
  }

  /** Opens each lab and submits the run that `runOf` returns for it. */
  async submitLabs(runOf: (levelId: string, seed: number) => RoomRun): Promise<void> {
    for (const [index, task] of (this.seat?.paper?.sitting.tasks ?? []).entries()) {
      if (task.kind !== 'room') continue;
      await this.act(0, { act: 'goTo', task: index }, { act: 'beginRoom' });
      await this.send(0, { [task.id]: runOf(task.id, task.seed) });
    }
  }

  async join(pin: string, password = ''): Promise<void> {
    const { token } = await this.line.ask<{ token: string }>('POST', 'join', {
      pin,
      name: this.name,
      password,
    });
    this.line.takeToken(token);
  }

  async begin(): Promise<HeldSeat<CompiledLevel>> {
    const seat = await this.line.ask<HeldSeat<CompiledLevel>>('POST', 'exam/begin', {});
    this.seat = seat;
    return seat;
  }

  /** Records actions and sends them to the server. `at` is the elapsed exam time in ms. */
  act(at: number, ...acts: readonly Act[]): Promise<HeldNow> {
    const from = this.sent.length;
    this.sent.push(...acts.map((act) => ({ at, act })));
    return this.send(from);
  }

  send(from: number, rooms: Readonly<Record<string, RoomRun>> = {}): Promise<HeldNow> {
    return this.line.ask('POST', 'exam/news', { from, acts: this.sent.slice(from), rooms });
  }

  /** Answers each question correctly, skipping those for which `shouldAnswer` returns false. */
  answerAll(at: number, known: readonly PracticeItem[], isKnown = (_: string) => true): Promise<HeldNow> {
    const { sitting, items } = this.seat?.paper ?? { sitting: { tasks: [] }, items: [] };
    const acts = items.flatMap((asked): readonly Act[] => {
      const task = sitting.tasks.findIndex(({ id }) => id === asked.id);
      const question = asked.text['en']?.question;
      const written = known.find(({ text }) => text['en']?.question === question);
      if (written === undefined || !isKnown(written.id)) return [];
      return [
        { act: 'goTo', task },
        { act: 'answer', answer: answerOf(asked, written) },
      ];
    });
    return this.act(at, ...acts);
  }

  result(): Promise<HeldResult> {
    return this.line.ask('GET', 'exam/result');
  }

  ask<T>(method: string, path: string, body?: unknown): Promise<T> {
    return this.line.ask(method, path, body);
  }
}

/**
 * Returns the correct option letters for a delivered question by matching its option text against the
 * original.
 */
function answerOf(asked: PracticeItem, written: PracticeItem): readonly string[] {
  const { options: sent = {}, partners = {} } = asked.text['en'] ?? {};
  const letterOf = (texts: Readonly<Record<string, string>>, words: string | undefined) =>
    Object.entries(texts).find(([, text]) => text === words)?.[0] ?? '';
  const text = written.text['en'];
  if (asked.kind === 'match')
    return asked.options.map(({ id }) => {
      const meant = written.options.find((option) => text?.options[option.id] === sent[id]);
      return letterOf(partners, text?.partners?.[meant?.id ?? '']);
    });
  return written.options
    .filter(({ isRight }) => isRight || asked.kind === 'sequence')
    .map(({ id }) => letterOf(sent, text?.options[id]));
}
