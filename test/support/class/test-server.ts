import type { Stock } from '#exam';
import { type ClassServer, ClassStore, JudgeProcess, makeClassServer, openSqlite } from '#server';
import { readStock } from '../../../src/cli/items/read-stock.ts';
import type { ClassServerParts } from '../../../src/server/class-server.ts';
import { answer, type Question } from '../../../src/server/judge/questions.ts';
import { RunVerifier } from '../../../src/server/judge/run-verifier.ts';
import { levelCalled } from '../../levels/support.ts';
import { Candidate } from './candidate.ts';
import { Refused, Trainer } from './trainer.ts';

/** Runs the verifier in the test's process, which saves loading the engine a second time. */
export class InProcessVerifier extends JudgeProcess {
  private readonly verifier = new RunVerifier();

  constructor() {
    super('');
  }

  override async ask<T>(question: Question): Promise<T> {
    return (await answer(this.verifier, question)) as T;
  }
}

let bank: Stock | undefined;

export function questionBank(): Stock {
  bank ??= readStock();
  return bank;
}

export interface TestServer extends ClassServer {
  readonly url: string;
  readonly store: ClassStore;
  readonly trainer: Trainer;
  readonly log: readonly string[];
}

/** A class server in this process, with an in-memory database and a signed-in instructor. */
export async function startTestServer(parts: Partial<ClassServerParts> = {}): Promise<TestServer> {
  const store = await ClassStore.open(openSqlite(':memory:'));
  const log: string[] = [];
  const server = await makeClassServer({
    store,
    judge: new InProcessVerifier(),
    serveFile: (_, response) => response.end(),
    levels: { ids: () => [], load: levelCalled },
    exams: {
      exams: () => questionBank().exams,
      stockOf: questionBank,
      level: levelCalled,
      prove: async () => null,
    },
    logStream: { write: (line) => log.push(line) },
    ...parts,
  });
  const url = await server.app.listen({ host: '127.0.0.1', port: 0 });
  const trainer = new Trainer(url);
  await trainer.logOn(server.password);
  return { ...server, url, store, trainer, log };
}

/** Starts an exam with a fixed seed instead of the server's random one, so that the tasks are reproducible. */
export async function startSeededExam(
  { url, store }: TestServer,
  pin: string,
  name: string,
): Promise<Candidate> {
  const candidate = new Candidate(url, name);
  await candidate.join(pin);
  await store.database.all('update exam_seats set seed = 7 where begun is null');
  await candidate.begin();
  return candidate;
}

/** Resolves to `ok`, or to the status and error code of a rejected request. */
export const outcomeOf = (request: Promise<unknown>): Promise<string> =>
  request.then(
    () => 'ok',
    (error: unknown) => (error instanceof Refused ? `${error.status} ${error.message}` : String(error)),
  );
