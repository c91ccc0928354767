import { useTranslation } from 'react-i18next';
import { hrefOf } from '../routes/route.ts';
import { useSettings } from '../services/services.ts';
import { ModalDialog } from '../shell/confirm-dialog.tsx';
import { formatKeyName } from '../shell/key-text.ts';
import { shortcutActions } from '../store/shortcuts.ts';
import './help-dialog.css';

const figures = ['withoutMail', 'lost', 'availability', 'atRisk'] as const;

/** Lists the current keyboard shortcuts and explains the metrics in the top bar. */
export function HelpDialog({ onClose }: { readonly onClose: () => void }) {
  const { t } = useTranslation(['app', 'room']);
  const [settings] = useSettings();
  return (
    <ModalDialog title={t('room:help.title')} onClose={onClose} size="wide">
      {!settings.shortcutsOn && <p className="app-notice">{t('room:help.keysOff')}</p>}
      <table className="help-keys">
        <thead>
          <tr>
            <th scope="col">{t('room:help.key')}</th>
            <th scope="col">{t('room:help.action')}</th>
          </tr>
        </thead>
        <tbody>
          {shortcutActions.map((action) => (
            <tr key={action}>
              <td>
                <kbd>{formatKeyName(settings.shortcuts[action], t)}</kbd>
              </td>
              <td>{t(`shortcut.${action}`)}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <h3>{t('room:help.figures')}</h3>
      <dl className="help-figures">
        {figures.map((figure) => (
          <div key={figure}>
            <dt>{t(`room:play.${figure}`)}</dt>
            <dd>{t(`room:help.figure.${figure}`)}</dd>
          </div>
        ))}
      </dl>
      <p className="app-text">{t('room:rackTools.hint')}</p>
      <p className="app-text">{t('room:help.more')}</p>
      <div className="app-row app-dialog-actions">
        <a className="app-button" data-kind="quiet" href={hrefOf({ screen: 'settings' })}>
          {t('room:help.change')}
        </a>
        <button type="button" className="app-button" data-kind="primary" onClick={onClose}>
          {t('shell.close')}
        </button>
      </div>
    </ModalDialog>
  );
}
