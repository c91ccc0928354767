import { invariant } from '#kernel';
import type { CompiledLevel } from '#levels';
import { importArchivedModule, readArchivedJson } from '#released/files';
import {
  type ArchivedEngine,
  archiveFileNames,
  type FirstRelease,
  mapQuestions,
  type QuestionIndex,
  type QuestionPack,
  type ReleasedQuestions,
  type ReleaseIndex,
} from './archive-format.ts';
import { type Release, releases } from './releases.ts';

/** Pending and completed loads by file name. A failed load is removed, so that the next call retries it. */
const files = new Map<string, Promise<unknown>>();

function loadOnce<T>(name: string, load: (name: string) => Promise<unknown>): Promise<T> {
  let file = files.get(name);
  if (file === undefined) {
    file = load(name);
    files.set(name, file);
    file.catch(() => files.delete(name));
  }
  return file as Promise<T>;
}

const loadData = <T>(digest: string) => loadOnce<T>(archiveFileNames.data(digest), readArchivedJson);

export const loadReleaseIndex = ({ commit }: Release): Promise<ReleaseIndex> =>
  loadOnce(archiveFileNames.index(commit), readArchivedJson);

export const loadFirstRelease = (): Promise<FirstRelease> =>
  loadOnce(archiveFileNames.firstRelease, importArchivedModule);

export async function loadArchivedEngine(rules: number): Promise<ArchivedEngine | null> {
  const release = releases.find(({ simVersion }) => simVersion === rules);
  if (release === undefined) return null;
  const name = archiveFileNames.engine(release.commit);
  return (await loadOnce<{ readonly engine: ArchivedEngine }>(name, importArchivedModule)).engine;
}

/** Returns null if the release has no level or performance task with this ID. */
export async function loadArchivedLevel(release: Release, id: string): Promise<CompiledLevel | null> {
  const digest = new Map(Object.entries((await loadReleaseIndex(release)).levels)).get(id);
  return digest === undefined ? null : loadData(digest);
}

export async function loadArchivedQuestions(release: Release): Promise<ReleasedQuestions> {
  const { questionIndex, questionPacks } = await loadReleaseIndex(release);
  const [index, packs] = await Promise.all([
    loadData<QuestionIndex>(questionIndex),
    Promise.all(questionPacks.map((digest) => loadData<QuestionPack>(digest))),
  ]);
  const questions = new Map(packs.flatMap((pack) => Object.entries(pack)));
  return mapQuestions(index, (digest) => {
    const question = questions.get(digest);
    invariant(question !== undefined, `The archive of ${release.commit} lacks question ${digest}`);
    return question;
  });
}
