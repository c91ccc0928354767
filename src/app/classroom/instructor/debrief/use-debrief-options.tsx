import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { CheckboxField } from '../../../shell/controls/choice.tsx';

/** Returns whether a class debrief ranks and names the trainees, and the check boxes that change that. */
export function useDebriefOptions() {
  const { t } = useTranslation('class');
  const [isRanked, setRanked] = useState(false);
  const [isNamed, setNamed] = useState(true);
  const optionFields = (
    <div className="app-row">
      <CheckboxField checked={isRanked} onChange={setRanked}>
        {t('debrief.ranking')}
      </CheckboxField>
      <CheckboxField checked={isNamed} onChange={setNamed}>
        {t('debrief.names')}
      </CheckboxField>
    </div>
  );
  return { isRanked, isNamed, optionFields };
}
