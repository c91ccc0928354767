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
    "The table lists the levels by the lab number that trainees see. A folder's name is the level's permanent ID, which does not follow that order. The `presets` folder contains shared setup steps, and `tasks` contains the performance tasks for exams. To add a level, see [Writing a level](../docs/authors/levels.md).",
  renderBody() {
    const rows = readLearningModules().flatMap(({ title, labs, extraLabs = [] }, moduleIndex) =>
      // The extra labs are numbered last, as in the game.
      labs
        .toSorted((a, b) => Number(extraLabs.includes(a)) - Number(extraLabs.includes(b)))
        .map((id, index) => {
          const level = loadLevelOrThrow(id);
          return [
            `${moduleIndex + 1}. ${title.en}`,
            `${moduleIndex + 1}.${index + 1}`,
            level.texts['en']?.title ?? '',
            kindNames[getLevelActivity(level).kind],
            `[${code(id)}](${id})`,
          ];
        }),
    );
    return table(['Module', 'Lab', 'Title', 'Kind', 'Folder'], rows);
  },
};
