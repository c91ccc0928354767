import { useTranslation } from 'react-i18next';
import type { CompiledLevel } from '#levels';
import { getLevelActivity } from '#session';
import { hrefOf } from '../../platform/routes/route.ts';
import { useSettings } from '../../platform/services.ts';
import { shortcutActions } from '../../platform/store/shortcuts.ts';
import { LinkButton } from '../../shell/controls/button.tsx';
import { DialogBody, DialogCloseActions, ModalDialog } from '../../shell/controls/dialog.tsx';
import { formatKeyName } from '../../shell/key-text.ts';
import './help-dialog.css';

const figures = ['withoutMail', 'lost', 'atRisk'] as const;
const challengeFigures = ['cost', 'downtime'] as const;
const challengeKeys = ['test', 'region', 'undo'] as const;
/** Time has no meaning in a design challenge, so only these single-key shortcuts apply. */
const challengeActions = ['flip', 'fit', 'wiring', 'help'] as const;

/** Lists the current keyboard shortcuts and explains the metrics in the top bar. */
export function HelpDialog(props: { readonly level: CompiledLevel; readonly onClose: () => void }) {
  const { level, onClose } = props;
  const isWorkbench = getLevelActivity(level).layout === 'workbench';
  const { t } = useTranslation(['app', 'room']);
  const [settings] = useSettings();
  const keys = [
    ...(isWorkbench ? challengeKeys : []).map((id) => [
      t(`room:help.challenge.keys.${id}`),
      t(`room:help.challenge.actions.${id}`),
    ]),
    ...(isWorkbench ? challengeActions : shortcutActions).map((action) => [
      formatKeyName(settings.shortcuts[action], t),
      t(`shortcut.${action}`),
    ]),
  ];
  const metrics = isWorkbench
    ? challengeFigures.map((id) => [
        t(`room:help.challenge.names.${id}`),
        t(`room:help.challenge.figure.${id}`),
      ])
    : figures.map((id) => [t(`room:play.${id}`), t(`room:help.figure.${id}`)]);
  return (
    <ModalDialog title={t('room:help.title')} onClose={onClose} size="wide">
      <DialogBody isTextOnly>
        {isWorkbench && <p className="app-text">{t('room:help.challenge.lead')}</p>}
        {!settings.shortcutsOn && <p className="app-notice">{t('room:help.keysOff')}</p>}
        <table className="help-keys">
          <thead>
            <tr>
              <th scope="col">{t('room:help.key')}</th>
              <th scope="col">{t('room:help.action')}</th>
            </tr>
          </thead>
          <tbody>
            {keys.map(([key, action]) => (
              <tr key={action}>
                <td>
                  <kbd>{key}</kbd>
                </td>
                <td>{action}</td>
              </tr>
            ))}
          </tbody>
        </table>
        <h3>{t('room:help.figures')}</h3>
        <dl className="help-figures">
          {metrics.map(([name, meaning]) => (
            <div key={name}>
              <dt>{name}</dt>
              <dd>{meaning}</dd>
            </div>
          ))}
        </dl>
        <p className="app-text">{t('room:rackTools.hint')}</p>
        <p className="app-text">{t('room:help.more')}</p>
      </DialogBody>
      <DialogCloseActions kind="primary" onClose={onClose}>
        <LinkButton kind="quiet" href={hrefOf({ screen: 'settings' })}>
          {t('room:help.change')}
        </LinkButton>
      </DialogCloseActions>
    </ModalDialog>
  );
}
