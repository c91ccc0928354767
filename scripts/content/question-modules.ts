import { join } from 'node:path';
import type { LevelFileInput } from '#levels';
import { openCacheEntry } from '../../src/courseware/cache/content-cache.ts';
import { levelsRoot, listBuiltInLevelIds } from '../../src/courseware/load-level.ts';
import { readFactCitations } from '../../src/courseware/questions/read-fact-citations.ts';
import { readCompiledQuestions } from '../../src/courseware/questions/read-question-bank.ts';
import { readYamlFile } from '../../src/courseware/yaml-source.ts';
import { exportJson, type Modules } from './modules.ts';

/** Reads the exam objectives of every level. The bank lists only the levels that can be exam labs. */
function readObjectivesByLevel() {
  const entry = openCacheEntry<Record<string, readonly string[]>>('level-objectives', ['levels']);
  const read = (id: string) => readYamlFile(join(levelsRoot, id, 'level.yaml')).value as LevelFileInput;
  const readAll = () => listBuiltInLevelIds().map((id) => [id, read(id).certification ?? []]);
  return entry.read() ?? entry.write(Object.fromEntries(readAll()));
}

/** Compiles the questions. The modules are separate so that each loads only when it is needed. */
export function compileQuestionModules(): Modules {
  const { bank, retired, simulations } = readCompiledQuestions();
  return {
    'virtual:items': exportJson('stock', bank) + exportJson('objectivesByLevel', readObjectivesByLevel()),
    'virtual:retired-items': exportJson('retired', retired),
    'virtual:rooms': exportJson('rooms', simulations),
    'virtual:facts': exportJson('facts', readFactCitations()),
  };
}
