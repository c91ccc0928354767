import { useTranslation } from 'react-i18next';
import { OWN_DESIGN } from '#classroom';
import { getBill, listReferenceDesigns } from '#session';
import { loadAnyLevel } from '../../../game/custom-levels/load-any-level.ts';
import { getLocalizedLevelText } from '../../../game/level-text.ts';
import { useServices } from '../../../platform/services.ts';
import { RadioGroupField } from '../../../shell/controls/choice.tsx';
import { formatDollars } from '../../../shell/design-scores-text.ts';
import { useResolvedValue } from '../../../shell/use-resolved-value.ts';

/** Selects the design that is operated in a challenge's year. The form field is named `design`. */
export function YearDesignField(props: { readonly challengeId: string; readonly offersOwn: boolean }) {
  const { t, i18n } = useTranslation('class');
  const { challengeId, offersOwn } = props;
  const { storage } = useServices();
  const challenge = useResolvedValue(() => loadAnyLevel(storage, challengeId), challengeId);
  if (challenge?.id !== challengeId) return null;
  const labels = getLocalizedLevelText(challenge, i18n.language)?.designs;
  const references = listReferenceDesigns(challenge).map(({ id, design }) => ({
    id,
    label: t('years.reference', {
      name: labels?.[id] ?? id,
      cost: formatDollars(getBill(challenge, design).total),
    }),
  }));
  const own = offersOwn ? [{ id: OWN_DESIGN, label: t('years.ownDesignOption') }] : [];
  return (
    <RadioGroupField
      key={challengeId}
      name="design"
      label={t('years.design')}
      options={[...references, ...own]}
    />
  );
}
