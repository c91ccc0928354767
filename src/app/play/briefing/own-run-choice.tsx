import { useId } from 'react';
import { useTranslation } from 'react-i18next';
import { CheckboxField } from '../../shell/controls/choice.tsx';

/** The check box that lets the trainee do a level on their own. */
export function OwnRunChoice(props: {
  readonly isOn: boolean;
  readonly isCase: boolean;
  readonly isShift: boolean;
  readonly onChange: (isOn: boolean) => void;
}) {
  const { t } = useTranslation('incident');
  const hintId = useId();
  return (
    <>
      <CheckboxField
        className="briefing-mode"
        checked={props.isOn}
        aria-describedby={hintId}
        onChange={props.onChange}
      >
        {t('own.label')}
      </CheckboxField>
      <p id={hintId} className="briefing-hint">
        {t('own.hint')} {props.isCase && t('own.caseHint')} {props.isShift && t('own.shiftHint')}
      </p>
    </>
  );
}
