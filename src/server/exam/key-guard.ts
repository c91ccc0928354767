import type { ServerResponse } from 'node:http';
import type { FastifyInstance } from 'fastify';
import { publicRoutes } from '#api';
import { getKeyFilePrefix, isPerformanceTask, type KeyHold, type KeySet, keySets } from '#exam';
import { listArchivedKeyFiles } from '#released';
import { addRoute } from '../http/add-route.ts';
import type { ServerServices } from '../services.ts';
import { listRunningPapers, type Paper } from './running-papers.ts';

const LOCKED = 423;
const EXPLANATION =
  'This file has answer keys. It is available again when the quizzes and exams on this server have closed.';

/** A path without escapes, dot segments, short names or anything else that a file system could resolve further. */
const PLAIN_PATH = /^\/(?:(?:[\w-]+\/)*[\w-]+(?:\.[\w-]+)*)?$/;

/** Returns the sets whose keys a URL could lead to. Any path that is not plain could lead to all of them. */
async function listKeySetsAt(url: string): Promise<readonly KeySet[]> {
  // Windows and macOS ignore the case of file names.
  const [path = ''] = url.toLowerCase().split('?');
  if (!PLAIN_PATH.test(path)) return keySets;
  const name = path.slice(path.lastIndexOf('/') + 1);
  if (!path.includes('/archive/')) return keySets.filter((set) => name.startsWith(getKeyFilePrefix(set)));
  return (await listArchivedKeyFiles(isPerformanceTask)).some((file) => name.startsWith(file))
    ? ['bank']
    : [];
}

type KeySetFinder = (paper: Paper) => Promise<KeySet | null>;

/** Creates a function that returns the set from which a paper draws, or null if it has only custom questions. */
function createKeySetFinder({ exams, examSource }: ServerServices): KeySetFinder {
  let builtIn: ReadonlySet<string> | undefined;
  const isBuiltIn = (id: string) => {
    if (builtIn === undefined) {
      const { items, successors = {} } = examSource.getQuestionBank('');
      builtIn = new Set([...items.map((item) => item.id), ...Object.keys(successors)]);
    }
    return builtIn.has(id) || isPerformanceTask(id);
  };
  return async ({ session }) => {
    if (session.kind === 'quiz' && session.assessment !== undefined) return 'forms';
    return [...(await exams.getKeyedTasks(session.id))].some(isBuiltIn) ? 'bank' : null;
  };
}

async function readKeyHolds(services: ServerServices, findKeySet: KeySetFinder) {
  const holds: Record<KeySet, KeyHold | null> = { bank: null, forms: null };
  for (const paper of await listRunningPapers(services.store, services.exams)) {
    const set = await findKeySet(paper);
    if (set === null) continue;
    const { session, settings } = paper;
    // A course's paper without a due date closes when the instructor says so.
    const isScheduled = session.parent === undefined || session.grading?.dueAt !== undefined;
    const others = holds[set] === null ? settings.until : holds[set].closesAt;
    const isKnown = others !== null && isScheduled && settings.until > services.exams.now();
    holds[set] = { closesAt: isKnown ? Math.max(others, settings.until) : null };
  }
  return holds;
}

/** Overrides the file server, which lets browsers, proxies and the service worker keep every asset. */
function forbidCaching(response: ServerResponse): void {
  const setHeader = response.setHeader.bind(response);
  setHeader('Cache-Control', 'no-store');
  response.setHeader = (name, value) => (/^cache-control$/i.test(name) ? response : setHeader(name, value));
}

/** Withholds the game's files that have the keys to a running paper, and tells the game which they are. */
export function guardAnswerKeys(app: FastifyInstance, services: ServerServices): void {
  const findKeySet = createKeySetFinder(services);
  addRoute(app, publicRoutes.getKeyHolds, () => readKeyHolds(services, findKeySet));
  app.addHook('onRequest', async (request, reply) => {
    // Files are served for the requests that match no route.
    const sets = request.is404 ? await listKeySetsAt(request.raw.url ?? '') : [];
    if (sets.length === 0) return;
    forbidCaching(reply.raw);
    const holds = await readKeyHolds(services, findKeySet);
    if (sets.some((set) => holds[set] !== null)) return reply.code(LOCKED).send(EXPLANATION);
  });
}
