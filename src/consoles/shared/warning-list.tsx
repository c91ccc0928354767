import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { Icon } from '#ui';

/** Lists a command's warnings before the user submits it. Renders nothing if there are none. */
export function WarningList({ texts }: { texts: readonly string[] }): ReactNode {
  const { t } = useTranslation('consoles-windows');
  if (texts.length === 0) return null;
  return (
    <div className="k-warnings">
      <Icon name="event-warning" />
      <div>
        <b>{t('disk.warnings')}</b>
        <ul className="k-warning-texts">
          {/* Several disks can produce identical warnings. */}
          {[...new Set(texts)].map((text) => (
            <li key={text}>{text}</li>
          ))}
        </ul>
      </div>
    </div>
  );
}
