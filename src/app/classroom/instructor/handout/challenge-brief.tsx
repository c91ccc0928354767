import { useTranslation } from 'react-i18next';
import type { HandoutLevel } from '#api';
import type { LevelText } from '#levels';
import { getBill, getChallengeRules, listDesignMedalLimits, listReferenceDesigns } from '#session';
import { SheetSection, StepList } from '../../../play/print/sheet-section.tsx';
import { formatDollars, formatDowntime } from '../../../shell/design-scores-text.ts';

/** The highest cost and expected downtime for each medal in a design challenge. */
export function MedalLimitTable({ level }: { readonly level: HandoutLevel }) {
  const { t } = useTranslation(['handout', 'app']);
  return (
    <SheetSection title={t('challenge.limits')}>
      <table>
        <tbody>
          {listDesignMedalLimits(getChallengeRules(level)).map(({ medal, cost, downtimeMinutes }) => (
            <tr key={medal}>
              <th scope="row">{t(`app:medal.${medal}`)}</th>
              <td>
                {t('challenge.limit', {
                  cost: formatDollars(cost),
                  downtime: formatDowntime(downtimeMinutes),
                })}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </SheetSection>
  );
}

export function ReferenceDesigns({
  level,
  text,
}: {
  readonly level: HandoutLevel;
  readonly text: LevelText;
}) {
  const { t } = useTranslation('handout');
  const designs = listReferenceDesigns(level).map(
    ({ id, design }) => `${text.designs?.[id] ?? id}: ${formatDollars(getBill(level, design).total)}`,
  );
  return (
    <div>
      <h4>{t('challenge.designs')}</h4>
      <StepList lang={text.lang} steps={designs} />
    </div>
  );
}
