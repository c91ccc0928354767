import { useTranslation } from 'react-i18next';
import type { Design, DesignScores } from '#domain';
import type { CompiledLevel } from '#levels';
import { listReferenceDesigns } from '#session';
import { getLocalizedLevelText } from '../../game/level-text.ts';
import { useDesignScores } from './use-design-test.ts';

/** A reference design as the debrief presents it. `scores` is undefined until its test has finished. */
export interface Reference {
  readonly id: string;
  /** The letter that identifies the design on the plot. */
  readonly shortLabel: string;
  readonly label: string;
  readonly design: Design;
  readonly scores: DesignScores | undefined;
}

/** Returns a challenge's reference designs, or none while they are hidden. Their tests wait while `isPaused` is true. */
export function useReferences(
  level: CompiledLevel,
  isShown: boolean,
  isPaused: boolean,
): readonly Reference[] {
  const { t, i18n } = useTranslation('design-results');
  const labels = getLocalizedLevelText(level, i18n.language)?.designs;
  const references = isShown ? listReferenceDesigns(level) : [];
  const scores = useDesignScores(
    level,
    references.map(({ design }) => design),
    isPaused,
  );
  return references.map(({ id, design }, index) => ({
    id: `reference ${id}`,
    shortLabel: String.fromCharCode('A'.charCodeAt(0) + index),
    label: labels?.[id] ?? t('plot.kind.reference'),
    design,
    scores: scores[index],
  }));
}
