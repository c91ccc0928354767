import { type KeyboardEvent, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useSettings } from '../../platform/services.ts';
import {
  defaultShortcuts,
  isBindableKey,
  remapShortcut,
  type ShortcutAction,
  shortcutActions,
} from '../../platform/store/shortcuts.ts';
import { ActionButton, ToggleButton } from '../../shell/controls/button.tsx';
import { SectionCard } from '../../shell/controls/card.tsx';
import { CheckboxField } from '../../shell/controls/choice.tsx';
import { formatKeyName } from '../../shell/key-text.ts';

/** Lets the player remap or disable the single-key shortcuts. */
export function ShortcutSettings() {
  const { t } = useTranslation('app');
  const [settings, change] = useSettings();
  const [waitingFor, setWaitingFor] = useState<ShortcutAction | null>(null);
  const captureKey = (action: ShortcutAction) => (event: KeyboardEvent) => {
    if (waitingFor !== action) return;
    if (event.key === 'Escape' || event.key === 'Tab') {
      setWaitingFor(null);
      return;
    }
    if (!isBindableKey(event.key) || event.ctrlKey || event.altKey || event.metaKey) return;
    event.preventDefault();
    // Space and Enter would otherwise also press the button.
    event.stopPropagation();
    change({ shortcuts: remapShortcut(settings.shortcuts, action, event.key) });
    setWaitingFor(null);
  };
  return (
    <SectionCard className="settings-card" title={t('settings.keys')}>
      <CheckboxField
        size="small"
        checked={settings.shortcutsOn}
        onChange={(shortcutsOn) => change({ shortcutsOn })}
      >
        {t('settings.keysOn')}
      </CheckboxField>
      <p className="settings-hint">{t('settings.keysHint')}</p>
      <ul className="settings-keys">
        {shortcutActions.map((action) => (
          <li key={action}>
            <span id={`key-${action}`}>{t(`shortcut.${action}`)}</span>
            <ToggleButton
              size="small"
              aria-describedby={`key-${action}`}
              isSelected={waitingFor === action}
              onPress={() => setWaitingFor(waitingFor === action ? null : action)}
              onKeyDownCapture={captureKey(action)}
              onBlur={() => setWaitingFor(null)}
            >
              {waitingFor === action ? t('settings.pressKey') : formatKeyName(settings.shortcuts[action], t)}
            </ToggleButton>
          </li>
        ))}
      </ul>
      <div>
        <ActionButton size="small" onPress={() => change({ shortcuts: defaultShortcuts })}>
          {t('settings.keysDefault')}
        </ActionButton>
      </div>
    </SectionCard>
  );
}
