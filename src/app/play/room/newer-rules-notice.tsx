import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Session } from '#session';
import { spansUpgrade } from '../../game/lab-rules.ts';
import { readSessionValue, writeSessionValue } from '../../platform/store/session-value.ts';
import { ActionButton } from '../../shell/controls/button.tsx';

/** Says that the rules have changed, when a run is first opened after an upgrade. */
export function NewerRulesNotice({ session }: { readonly session: Session }) {
  const { t } = useTranslation('room');
  const { base, level, seed } = session;
  const key = `newer-rules:${level.id}:${seed}`;
  const [isShown, setShown] = useState(() => {
    const isUnplayed = session.log().length === 0 && session.frame().world.now === base?.world.now;
    return spansUpgrade(session) && isUnplayed && readSessionValue(key) === null;
  });
  if (!isShown) return null;
  const dismiss = () => {
    writeSessionValue(key, true);
    setShown(false);
  };
  return (
    <p className="app-notice" role="status">
      {t('play.newerRules')}{' '}
      <ActionButton size="small" onPress={dismiss}>
        {t('play.understood')}
      </ActionButton>
    </p>
  );
}
