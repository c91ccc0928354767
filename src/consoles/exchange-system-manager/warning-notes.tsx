import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { CommandResult } from '#domain';
import { Icon } from '#ui';
import { getRejectionMessage, warningTexts } from '../shared/reason-text.ts';

/** Shows the engine's rejection reason or warnings for the current input, if any. */
export function RejectionOrWarnings({
  result,
  isShown = true,
}: {
  result: CommandResult;
  isShown?: boolean;
}): ReactNode {
  const { t } = useTranslation('consoles-esm');
  if (!isShown) return null;
  if (!result.ok) {
    return (
      <p className="k-validation" role="status">
        {getRejectionMessage(result)}
      </p>
    );
  }
  const texts = warningTexts(result);
  if (texts.length === 0) return null;
  return (
    <div className="k-warnings">
      <Icon name="event-warning" />
      <div>
        <b>{t('warnings')}</b>
        <ul className="k-warning-texts">
          {texts.map((text) => (
            <li key={text}>{text}</li>
          ))}
        </ul>
      </div>
    </div>
  );
}
