import { readLearningModules } from '#courseware';
import { getLevelActivity, type LevelActivityKind } from '#session';
import { loadLevelOrThrow } from '../../src/courseware/level-json.ts';
import { code, type GeneratedPage, table } from './markdown.ts';

const kindNames = {
  lab: 'Lab',
  case: 'Case',
  challenge: 'Design challenge',
  year: 'Year in production',
} satisfies Record<LevelActivityKind, string>;

export const levelsPage: GeneratedPage = {
  title: 'Levels',
  source: 'the files in learning-path and levels',
  introduction:
    "The table lists the levels in course order. A folder's name is the level's permanent ID, so its number does not indicate the level's position. The `presets` folder contains shared setup steps, and `tasks` contains the performance tasks for exams. To add a level, see [Writing a level](../docs/authors/levels.md).",
  renderBody() {
    const rows = readLearningModules().flatMap(({ title, labs }, moduleIndex) =>
      labs.map((id, index) => {
        const level = loadLevelOrThrow(id);
        return [
          `${moduleIndex + 1}. ${title.en}`,
          String(index + 1),
          level.texts['en']?.title ?? '',
          kindNames[getLevelActivity(level).kind],
          `[${code(id)}](${id})`,
        ];
      }),
    );
    return table(['Module', 'Position', 'Title', 'Kind', 'Folder'], rows);
  },
};
