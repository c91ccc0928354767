import { useId, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { formatPercent } from '#i18n';
import { deleteAllData } from '../../game/saves/delete-user-data.ts';
import { ImportButton } from '../../game/saves/import-button.tsx';
import { exportAllData } from '../../game/saves/user-data.ts';
import { readLmsPackage } from '../../platform/routes/page-host.ts';
import { useServices, useSettings } from '../../platform/services.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { motionChoices, type Settings, textSizes, themeChoices } from '../../platform/store/settings.ts';
import { evictsStorageAfterAWeek } from '../../platform/store/storage-persistence.ts';
import { announce } from '../../shell/announcements.ts';
import { ConfirmDialog } from '../../shell/confirm-dialog.tsx';
import { ActionButton } from '../../shell/controls/button.tsx';
import { LanguageSelect } from '../../shell/language-select.tsx';
import { ShortcutSettings } from './shortcut-settings.tsx';
import './settings.css';

/** Settings for language, appearance, speed, sound, keyboard shortcuts and stored data. */
export function SettingsScreen() {
  const { t } = useTranslation('app');
  return (
    <div className="app-screen">
      <main className="app-page settings" id="main" tabIndex={-1}>
        <header className="app-page-header">
          <h1>{t('settings.title')}</h1>
          <ActionButton onPress={() => history.back()}>{t('settings.back')}</ActionButton>
        </header>
        <AppearanceSettings />
        <TimeSettings />
        <SoundSettings />
        <ShortcutSettings />
        <StorageSettings />
      </main>
    </div>
  );
}

function AppearanceSettings() {
  const { t } = useTranslation('app');
  const [settings, change] = useSettings();
  return (
    <section className="app-card settings-card" aria-labelledby="settings-look">
      <h2 id="settings-look">{t('settings.look')}</h2>
      <LanguageSelect />
      <RadioSetting
        label={t('settings.theme')}
        value={settings.theme}
        options={themeChoices.map((id) => ({ id, text: t(`settings.themes.${id}`) }))}
        onChange={(theme) => change({ theme })}
      />
      <RadioSetting
        label={t('settings.textSize')}
        value={String(settings.textSize)}
        options={textSizes.map((size) => ({
          id: String(size),
          text: formatPercent(size / 100, 0),
        }))}
        onChange={(size) => change({ textSize: Number(size) })}
      />
      <RadioSetting
        label={t('settings.motion')}
        value={settings.motion}
        options={motionChoices.map((id) => ({ id, text: t(`settings.motions.${id}`) }))}
        onChange={(motion) => change({ motion })}
      />
    </section>
  );
}

function TimeSettings() {
  const { t } = useTranslation('app');
  const [settings, change] = useSettings();
  return (
    <section className="app-card settings-card" aria-labelledby="settings-time">
      <h2 id="settings-time">{t('settings.time')}</h2>
      <Toggle label={t('settings.slowsDown')} name="slowsDown" settings={settings} onChange={change} />
    </section>
  );
}

function SoundSettings() {
  const { t } = useTranslation('app');
  const [settings, change] = useSettings();
  const id = useId();
  return (
    <section className="app-card settings-card" aria-labelledby="settings-sound">
      <h2 id="settings-sound">{t('settings.sound')}</h2>
      <div className="settings-line">
        <label htmlFor={id}>{t('settings.volume')}</label>
        <input
          id={id}
          type="range"
          min="0"
          max="100"
          step="5"
          value={settings.volume}
          aria-valuetext={formatPercent(settings.volume / 100, 0)}
          onChange={(event) => change({ volume: Number(event.target.value) })}
        />
        <output htmlFor={id}>{formatPercent(settings.volume / 100, 0)}</output>
      </div>
      <Toggle label={t('settings.muted')} name="muted" settings={settings} onChange={change} />
      <Toggle label={t('settings.captions')} name="captions" settings={settings} onChange={change} />
    </section>
  );
}

function StorageSettings() {
  const { t } = useTranslation('app');
  const services = useServices();
  const isPersistent = useStore(services.storage.isPersistent);
  const [isConfirming, setIsConfirming] = useState(false);
  return (
    <section className="app-card settings-card" aria-labelledby="settings-keeping">
      <h2 id="settings-keeping">{t('settings.keeping')}</h2>
      <p className="app-text">{t(isPersistent ? 'settings.kept' : 'settings.notKept')}</p>
      {isPersistent && evictsStorageAfterAWeek() && <p className="app-text">{t('settings.forgets')}</p>}
      <div className="app-row">
        <ActionButton onPress={() => void exportAllData(services)}>{t('settings.export')}</ActionButton>
        <ImportButton />
        {/* In a SCORM package, the data is the LMS attempt, which only an instructor can delete. */}
        {readLmsPackage() === null && (
          <ActionButton kind="danger" onPress={() => setIsConfirming(true)}>
            {t('settings.reset')}
          </ActionButton>
        )}
      </div>
      {isConfirming && (
        <ConfirmDialog
          title={t('settings.resetTitle')}
          body={t('settings.resetBody')}
          confirm={t('settings.resetConfirm')}
          onCancel={() => setIsConfirming(false)}
          onConfirm={() => {
            setIsConfirming(false);
            void deleteAllData(services).then(() => announce(t('settings.resetDone')));
          }}
        />
      )}
    </section>
  );
}

function RadioSetting<T extends string>(props: {
  readonly label: string;
  readonly value: T;
  readonly options: readonly { readonly id: T; readonly text: string }[];
  readonly onChange: (id: T) => void;
}) {
  const name = useId();
  return (
    <fieldset className="settings-choice">
      <legend>{props.label}</legend>
      <div className="settings-options">
        {props.options.map((option) => (
          <label key={option.id} className="settings-option">
            <input
              type="radio"
              name={name}
              checked={option.id === props.value}
              onChange={() => props.onChange(option.id)}
            />
            {option.text}
          </label>
        ))}
      </div>
    </fieldset>
  );
}

function Toggle(props: {
  readonly label: string;
  readonly name: 'muted' | 'captions' | 'slowsDown';
  readonly settings: Settings;
  readonly onChange: (change: Partial<Settings>) => void;
}) {
  return (
    <label className="settings-option">
      <input
        type="checkbox"
        checked={props.settings[props.name]}
        onChange={(event) => props.onChange({ [props.name]: event.target.checked })}
      />
      {props.label}
    </label>
  );
}
