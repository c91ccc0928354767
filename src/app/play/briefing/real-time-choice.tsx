import { useId } from 'react';
import { useTranslation } from 'react-i18next';
import { CheckboxField } from '../../shell/controls/choice.tsx';

/** The check box that starts a case in real-time mode. */
export function RealTimeChoice(props: {
  readonly isOn: boolean;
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
        {t('realTime.label')}
      </CheckboxField>
      <p id={hintId} className="briefing-hint">
        {t('realTime.hint')} {props.isShift && t('realTime.shiftHint')}
      </p>
    </>
  );
}
