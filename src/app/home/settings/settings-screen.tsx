import { useId, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { formatPercent } from '#i18n';
import { productVersion } from '#version';
import { deleteAllData } from '../../game/delete-user-data.ts';
import { toFailure } from '../../game/disk-copy/copy-requests.ts';
import { describeDiskCopyFailure } from '../../game/saves/disk-copy-warning.tsx';
import { ImportButton } from '../../game/saves/import-button.tsx';
import { exportAllData } from '../../game/saves/user-data.ts';
import { hasDiskCopy, readLmsPackage } from '../../platform/routes/page-host.ts';
import { useServices, useSettings } from '../../platform/services.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { motionChoices, textSizes, themeChoices } from '../../platform/store/settings.ts';
import { evictsStorageAfterAWeek } from '../../platform/store/storage-persistence.ts';
import { announce } from '../../shell/announcements.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { SectionCard } from '../../shell/controls/card.tsx';
import { CheckboxField, RadioGroupField } from '../../shell/controls/choice.tsx';
import { ConfirmDialog } from '../../shell/controls/dialog.tsx';
import { RangeInput } from '../../shell/controls/input.tsx';
import { LanguageSelect } from '../../shell/language-select.tsx';
import { PrivacyButton } from '../../shell/privacy-button.tsx';
import { ReportProblemButton } from '../../shell/problem/report-button.tsx';
import { DiskCopySettings } from '../restore/disk-copy-settings.tsx';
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
        <About />
      </main>
    </div>
  );
}

function AppearanceSettings() {
  const { t } = useTranslation('app');
  const [settings, change] = useSettings();
  return (
    <SectionCard className="settings-card" title={t('settings.look')}>
      <LanguageSelect />
      <RadioGroupField
        isInline
        size="small"
        label={t('settings.theme')}
        value={settings.theme}
        options={themeChoices.map((id) => ({ id, label: t(`settings.themes.${id}`) }))}
        onChange={(theme) => change({ theme })}
      />
      <RadioGroupField
        isInline
        size="small"
        label={t('settings.textSize')}
        value={settings.textSize}
        options={textSizes.map((size) => ({
          id: size,
          label: formatPercent(size / 100, 0),
        }))}
        onChange={(textSize) => change({ textSize })}
      />
      <RadioGroupField
        isInline
        size="small"
        label={t('settings.motion')}
        value={settings.motion}
        options={motionChoices.map((id) => ({ id, label: t(`settings.motions.${id}`) }))}
        onChange={(motion) => change({ motion })}
      />
    </SectionCard>
  );
}

function TimeSettings() {
  const { t } = useTranslation('app');
  const [settings, change] = useSettings();
  return (
    <SectionCard className="settings-card" title={t('settings.time')}>
      <CheckboxField
        size="small"
        checked={settings.slowsDown}
        onChange={(slowsDown) => change({ slowsDown })}
      >
        {t('settings.slowsDown')}
      </CheckboxField>
    </SectionCard>
  );
}

function SoundSettings() {
  const { t } = useTranslation('app');
  const [settings, change] = useSettings();
  const id = useId();
  return (
    <SectionCard className="settings-card" title={t('settings.sound')}>
      <div className="settings-line">
        <label htmlFor={id}>{t('settings.volume')}</label>
        <RangeInput
          id={id}
          min="0"
          max="100"
          step="5"
          value={settings.volume}
          aria-valuetext={formatPercent(settings.volume / 100, 0)}
          onChange={(volume) => change({ volume })}
        />
        <output htmlFor={id}>{formatPercent(settings.volume / 100, 0)}</output>
      </div>
      <CheckboxField size="small" checked={settings.muted} onChange={(muted) => change({ muted })}>
        {t('settings.muted')}
      </CheckboxField>
      <CheckboxField size="small" checked={settings.captions} onChange={(captions) => change({ captions })}>
        {t('settings.captions')}
      </CheckboxField>
    </SectionCard>
  );
}

function StorageSettings() {
  const { t } = useTranslation('app');
  const services = useServices();
  const isPersistent = useStore(services.storage.isPersistent);
  const [isConfirming, setIsConfirming] = useState(false);
  const [resetError, setResetError] = useState<string | null>(null);
  const reset = () => {
    setIsConfirming(false);
    setResetError(null);
    deleteAllData(services).then(
      () => announce(t('settings.resetDone')),
      (error: unknown) => setResetError(describeDiskCopyFailure(toFailure(error))),
    );
  };
  const keptKey = hasDiskCopy() ? 'diskCopy.kept' : 'settings.kept';
  return (
    <SectionCard className="settings-card" title={t('settings.keeping')}>
      <p className="app-text">{t(isPersistent ? keptKey : 'settings.notKept')}</p>
      {isPersistent && evictsStorageAfterAWeek() && !hasDiskCopy() && (
        <p className="app-text">{t('settings.forgets')}</p>
      )}
      {hasDiskCopy() && <DiskCopySettings />}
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
      {resetError !== null && (
        <p className="app-notice" data-kind="error" role="alert">
          {t('diskCopy.notDeleted')} {resetError}
        </p>
      )}
      {isConfirming && (
        <ConfirmDialog
          title={t('settings.resetTitle')}
          body={t(hasDiskCopy() ? 'diskCopy.resetBody' : 'settings.resetBody')}
          confirm={t('settings.resetConfirm')}
          onCancel={() => setIsConfirming(false)}
          onConfirm={reset}
        />
      )}
    </SectionCard>
  );
}

function About() {
  const { t } = useTranslation('app');
  return (
    <SectionCard className="settings-card" title={t('settings.about')}>
      <p className="app-text">{t('settings.version', { ...productVersion })}</p>
      <div className="app-row">
        <ReportProblemButton />
        <PrivacyButton />
      </div>
    </SectionCard>
  );
}
