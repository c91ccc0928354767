import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { findNodeByName, initiatorIqn } from '#domain/selectors';
import { Button, TabPages, TextField, useCloseWindow, useSetWindowTitle } from '#ui';
import type { ConsoleProps } from '../shared/console-props.ts';
import { useCommands } from '../shared/use-commands.tsx';
import { PersistentTargetsPage } from './persistent-page.tsx';
import { PortalsPage } from './portals-page.tsx';
import { TargetsPage } from './targets-page.tsx';
import '../shared/windows-consoles.css';
import './iscsi-initiator.css';

/** The iSCSI Initiator control panel, which discovers and logs on to storage arrays over the LAN (T-18). */
export function IscsiInitiatorConsole({ session, node, world }: ConsoleProps): ReactNode {
  const { t } = useTranslation(['consoles-windows', 'ui']);
  useSetWindowTitle(t('iscsi.title'));
  const close = useCloseWindow();
  const commands = useCommands(session, node);
  const computer = findNodeByName(world, node);
  if (computer === undefined) return null;
  const page = { world, computer, commands };
  return (
    <div className="c-console k-sheet">
      <div className="k-tabs">
        <TabPages
          label={t('iscsi.tabs')}
          tabs={[
            {
              id: 'general',
              label: t('iscsi.general'),
              content: (
                <div className="ii-page">
                  <p>{t('iscsi.intro')}</p>
                  <TextField label={t('iscsi.nodeName')} value={initiatorIqn(computer)} isReadOnly />
                </div>
              ),
            },
            { id: 'portals', label: t('iscsi.portals'), content: <PortalsPage {...page} /> },
            { id: 'targets', label: t('iscsi.targets'), content: <TargetsPage {...page} /> },
            { id: 'persistent', label: t('iscsi.persistent'), content: <PersistentTargetsPage {...page} /> },
          ]}
        />
      </div>
      <div className="c-dialog-buttons">
        <Button isDefault onPress={close}>
          {t('ui:button.ok')}
        </Button>
      </div>
    </div>
  );
}
