import { useTranslation } from 'react-i18next';
import type { ValidationCode } from '#authoring';
import type { LevelFileContents } from '../../game/custom-levels/level-store.ts';
import { ValidationSection } from '../validation-section.tsx';

/** The advice for each finding, in place of a change to the level files. */
const remedies: { readonly [Code in ValidationCode]?: 'repair' | 'blindGold' | 'noMedal' | 'start' } = {
  notWon: 'repair',
  notGold: 'repair',
  stepRefused: 'repair',
  stepSpare: 'repair',
  blindGold: 'blindGold',
  noMedal: 'noMedal',
  pastRefused: 'start',
  pastTooShort: 'start',
  pastBusy: 'start',
  causeFixed: 'start',
  nothingWins: 'start',
  clueHidden: 'start',
};

/** Validates a lab, and explains each finding in terms of the sandbox. */
export function ValidationStep(props: {
  readonly isIncomplete: boolean;
  readonly onPassed: (files: LevelFileContents) => void;
}) {
  const { t } = useTranslation('lab');
  return (
    <ValidationSection
      title={t('validate.title')}
      text={t('validate.text')}
      obstacle={props.isIncomplete ? <p>{t('incomplete')}</p> : null}
      adviseOn={(code) => remedies[code] && t(`validate.remedy.${remedies[code]}`)}
      onPassed={props.onPassed}
    />
  );
}
