import type { World } from '#domain';
import { listColleagueMistakes } from '#domain/selectors';
import { t } from '#i18n';
import { findMistakeText, type LevelText } from '#levels';

/** While the run continues, an uncorrected mistake is still the trainee's to find. */
export const describeColleagueMistakes = (world: World, text: LevelText | null): readonly string[] =>
  listColleagueMistakes(world)
    .filter(({ isCorrected }) => isCorrected || world.goal.outcome !== 'running')
    .map((one) => {
      const result = t(one.isCorrected ? 'debrief:colleague.corrected' : 'debrief:colleague.missed');
      return `${result} ${findMistakeText(text, one)?.summary ?? ''}`;
    });
