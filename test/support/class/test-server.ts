import { scryptSync } from 'node:crypto';
import type { QuestionBank } from '#exam';
import { type ClassServer, ClassStore, createClassServer, openSqlite, VerifierProcess } from '#server';
import { listBuiltInLevelIds } from '../../../src/courseware/load-level.ts';
import { readParallelForms } from '../../../src/courseware/questions/parallel-forms.ts';
import { readQuestionBank } from '../../../src/courseware/questions/read-question-bank.ts';
import type { ClassServerOptions } from '../../../src/server/class-server.ts';
import { loadToolKey } from '../../../src/server/lti/tool-key.ts';
import { RunVerifier } from '../../../src/server/verifier/run-verifier.ts';
import {
  handleVerifierRequest,
  type VerifierRequest,
} from '../../../src/server/verifier/verifier-requests.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { Candidate } from './candidate.ts';
import { InstructorClient, RejectedRequestError } from './instructor-client.ts';

/** Runs the verifier in the test's process, which saves loading the engine a second time. */
export class InProcessVerifier extends VerifierProcess {
  private readonly verifier = new RunVerifier();

  constructor() {
    super('');
  }

  override createBackgroundProcess(): VerifierProcess {
    return this;
  }

  override async request<T>(question: VerifierRequest): Promise<T> {
    return (await handleVerifierRequest(this.verifier, question)) as T;
  }
}

let bank: QuestionBank | undefined;

export function questionBank(): QuestionBank {
  bank ??= readQuestionBank();
  return bank;
}

export interface TestServer extends ClassServer {
  readonly url: string;
  readonly store: ClassStore;
  readonly trainer: InstructorClient;
  readonly log: readonly string[];
}

/** Generating an RSA key takes about half a second, so LTI servers reuse the first server's key. */
let ltiKey: string | undefined;

async function shareLtiKey(store: ClassStore): Promise<void> {
  const shared = ltiKey;
  if (shared !== undefined) await store.getOrCreateSetting('ltiKey', () => shared);
  else ltiKey = (await loadToolKey(store)).secret.export({ type: 'pkcs8', format: 'pem' }).toString();
}

const PASSWORD = 'administrator';

/** Hashing and checking a password take half a second. A hash records its cost, so this one can be cheap. */
async function setCheapPassword(store: ClassStore): Promise<void> {
  const [cost, salt] = [{ N: 2, r: 1, p: 1 }, 'salt'];
  const hash = scryptSync(PASSWORD, salt, 32, cost).toString('base64url');
  await store.getOrCreateSetting('passwordHash', () =>
    JSON.stringify({ cost, salt, ignoreCase: true, hash }),
  );
}

/** A class server in this process, with an in-memory database and a signed-in instructor. */
export async function startTestServer(
  parts: Partial<ClassServerOptions> = {},
  port = 0,
): Promise<TestServer> {
  const store = await ClassStore.open(openSqlite(':memory:'));
  await setCheapPassword(store);
  if (parts.lti !== undefined) await shareLtiKey(store);
  const log: string[] = [];
  const server = await createClassServer({
    store,
    verifier: new InProcessVerifier(),
    serveFile: (_, response) => response.end(),
    levels: {
      ids: () => [],
      load: (id) => (listBuiltInLevelIds().includes(id) ? getBuiltInLevel(id) : null),
    },
    exams: {
      exams: () => questionBank().exams,
      getQuestionBank: questionBank,
      getParallelForms: readParallelForms,
      level: getBuiltInLevel,
      validateQuestion: async () => null,
    },
    createScormPackage: async () => Buffer.from('zip'),
    logStream: { write: (line) => log.push(line) },
    ...parts,
  });
  const url = await server.app.listen({ host: '127.0.0.1', port });
  const trainer = new InstructorClient(url);
  // A store that has been used before keeps its password, which the server does not know.
  const password = parts.store === undefined ? PASSWORD : server.password;
  if (password !== '') await trainer.signIn(password);
  return { ...server, password, url, store: parts.store ?? store, trainer, log };
}

/**
 * Starts an exam with a fixed seed instead of the server's random one, so that the tasks are reproducible. It then
 * unlocks admission, so that a test can add more candidates.
 */
export async function startSeededExam(
  { url, store, trainer }: TestServer,
  pin: string,
  name: string,
): Promise<Candidate> {
  const candidate = new Candidate(url, name);
  await candidate.join(pin);
  await store.database.all('update exam_seats set seed = 7 where begun is null');
  await candidate.begin();
  await trainer.unlock((await store.classBy('pin', pin))?.id ?? '');
  return candidate;
}

/** Deletes all classes, because one test's running paper would withhold the reviews of the next test. */
export async function deleteClasses({ store }: TestServer): Promise<void> {
  await store.db.deleteFrom('classes').execute();
}

/** Resolves to `ok`, or to the status and error code of a rejected request. */
export const outcomeOf = (request: Promise<unknown>): Promise<string> =>
  request.then(
    () => 'ok',
    (error: unknown) =>
      error instanceof RejectedRequestError ? `${error.status} ${error.message}` : String(error),
  );
