import { useId } from 'react';
import { useTranslation } from 'react-i18next';

/** The check box that starts a case in real-time mode. */
export function RealTimeChoice(props: {
  readonly isOn: boolean;
  readonly onChange: (isOn: boolean) => void;
}) {
  const { t } = useTranslation('incident');
  const hintId = useId();
  return (
    <>
      <label className="briefing-mode">
        <input
          type="checkbox"
          checked={props.isOn}
          aria-describedby={hintId}
          onChange={(event) => props.onChange(event.target.checked)}
        />
        {t('realTime.label')}
      </label>
      <p id={hintId} className="briefing-hint">
        {t('realTime.hint')}
      </p>
    </>
  );
}
