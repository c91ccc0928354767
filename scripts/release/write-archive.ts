import { createHash } from 'node:crypto';
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import type { ExamQuestion } from '#exam';
import type { CompiledLevel } from '#levels';
import { readArchivedJson } from '#released/files';
import {
  archiveFileNames,
  mapQuestions,
  type QuestionPack,
  type ReleasedQuestions,
  type ReleaseIndex,
} from '../../src/released/archive-format.ts';
import { loadReleaseIndex } from '../../src/released/load-archive.ts';
import type { Release } from '../../src/released/releases.ts';

const ARCHIVE_FOLDER = 'src/released/archive';

export const sha256 = (text: string): string => createHash('sha256').update(text).digest('hex');

/** Unlike `hashOf`, this depends on the order of keys, which the archive must preserve. */
const digestOf = (value: unknown): string => sha256(JSON.stringify(value)).slice(0, 16);

/** Browsers cache the archive's files forever, so an existing file is never replaced. */
export function writeArchiveFile(name: string, content: string | Uint8Array): void {
  const path = join(ARCHIVE_FOLDER, name);
  if (!existsSync(path)) writeFileSync(path, content);
}

const compress = (value: unknown) => gzipSync(JSON.stringify(value), { level: 9 });

function writeData(value: unknown): string {
  const digest = digestOf(value);
  writeArchiveFile(archiveFileNames.data(digest), compress(value));
  return digest;
}

/** Returns the digest of the pack that contains each archived question, by the question's digest. */
async function locateQuestions(releases: readonly Release[]): Promise<Map<string, string>> {
  const locations = new Map<string, string>();
  for (const release of releases)
    for (const pack of (await loadReleaseIndex(release)).questionPacks) {
      const questions = (await readArchivedJson(archiveFileNames.data(pack))) as QuestionPack;
      for (const digest of Object.keys(questions)) locations.set(digest, pack);
    }
  return locations;
}

/** Archives a release's levels and questions, except those that an earlier release has already stored. */
export async function writeReleaseContent(
  commit: string,
  levels: readonly CompiledLevel[],
  questions: ReleasedQuestions,
  earlier: readonly Release[],
): Promise<void> {
  const locations = await locateQuestions(earlier);
  const packs = new Set<string>();
  const added: Record<string, ExamQuestion> = {};
  const questionIndex = mapQuestions(questions, (question) => {
    const digest = digestOf(question);
    const pack = locations.get(digest);
    if (pack === undefined) added[digest] = question;
    else packs.add(pack);
    return digest;
  });
  if (Object.keys(added).length > 0) packs.add(writeData(added));
  const index: ReleaseIndex = {
    levels: Object.fromEntries(levels.map((level) => [level.id, writeData(level)])),
    questionIndex: writeData(questionIndex),
    questionPacks: [...packs],
  };
  writeArchiveFile(archiveFileNames.index(commit), compress(index));
}
