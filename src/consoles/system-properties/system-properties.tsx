import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ComputerNode } from '#domain';
import { findNodeByName } from '#domain/selectors';
import { Button, Icon, MessageBox, TabPages, useCloseWindow, useSetWindowTitle } from '#ui';
import type { ConsoleProps } from '../shared/console-props.ts';
import { translateReason } from '../shared/reason-text.ts';
import { useCommands } from '../shared/use-commands.tsx';
import { buildJoinDomainCommand, getChangeDisabledReason, getComputerIdentity } from './computer-name.ts';
import { ComputerNameChangesDialog } from './name-changes.tsx';
import '../shared/windows-consoles.css';
import './system-properties.css';

/** The Windows Server 2003 version and build number. */
const version = '5.2.3790';

/** The System control panel, which shows the Windows edition and can join a domain (L-45, L-46). */
export function SystemProperties({ session, node, world }: ConsoleProps): ReactNode {
  const { t } = useTranslation(['consoles-windows', 'ui']);
  useSetWindowTitle(t('system.title'));
  const close = useCloseWindow();
  const commands = useCommands(session);
  const [dialog, setDialog] = useState<'changes' | 'restart' | null>(null);
  const computer = findNodeByName(world, node);
  if (computer === undefined) return null;
  const { needsRestart } = getComputerIdentity(computer);
  const { domain } = world.directory;
  const rejection = getChangeDisabledReason(commands.query(buildJoinDomainCommand(node, domain)));
  return (
    <div className="c-console k-sheet">
      <div className="k-tabs">
        <TabPages
          label={t('system.tabs')}
          tabs={[
            { id: 'general', label: t('system.general'), content: <GeneralPage computer={computer} /> },
            {
              id: 'name',
              label: t('system.computerName'),
              content: (
                <NamePage
                  computer={computer}
                  rejection={rejection === null ? undefined : translateReason(rejection)}
                  onChange={() => setDialog('changes')}
                />
              ),
            },
          ]}
        />
      </div>
      <div className="c-dialog-buttons">
        <Button isDefault onPress={() => (needsRestart ? setDialog('restart') : close())}>
          {t('ui:button.ok')}
        </Button>
        <Button onPress={close}>{t('ui:button.cancel')}</Button>
      </div>
      {dialog === 'changes' ? (
        <ComputerNameChangesDialog
          node={node}
          domain={domain}
          commands={commands}
          onClose={() => setDialog(null)}
        />
      ) : null}
      {dialog === 'restart' ? (
        <MessageBox
          kind="question"
          title={t('system.restart.title')}
          buttons={['yes', 'no']}
          onAnswer={(answer) => {
            setDialog(null);
            if (answer === 'yes' && !commands.submit({ type: 'restartComputer', node }).ok) return;
            close();
          }}
        >
          {t('system.restart.question')}
        </MessageBox>
      ) : null}
    </div>
  );
}

function GeneralPage({ computer }: { computer: ComputerNode }): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const device = computer.device.slice(computer.device.indexOf(':') + 1);
  return (
    <dl className="sp-facts">
      <Property name={t('system.system')} value={t(`system.edition.${computer.edition}`)} />
      <Property name={t('system.version')} value={version} />
      {computer.servicePack === undefined ? null : (
        <Property
          name={t('system.servicePack')}
          value={t('servicePack.name', { pack: computer.servicePack })}
        />
      )}
      <Property name={t('system.computer')} value={t('system.computerKind', { device })} />
    </dl>
  );
}

interface NamePageProps {
  readonly computer: ComputerNode;
  /** If set, the Change button is disabled and this text explains why. */
  readonly rejection: string | undefined;
  readonly onChange: () => void;
}

function NamePage({ computer, rejection, onChange }: NamePageProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const { fullName, kind, memberOf, needsRestart } = getComputerIdentity(computer);
  return (
    <div className="k-stack">
      <p>{t('system.intro')}</p>
      <dl className="sp-facts">
        <Property name={t('system.fullName')} value={fullName} />
        <Property name={t(`system.${kind}`)} value={memberOf} />
      </dl>
      {kind === 'workgroup' ? <p>{t('system.changeHelp')}</p> : null}
      <div className="k-row">
        <Button isDisabled={rejection !== undefined} reason={rejection} onPress={onChange}>
          {t('system.change')}
        </Button>
      </div>
      {needsRestart ? (
        <p className="k-warnings" role="status">
          <Icon name="event-warning" />
          <span>{t('system.pending')}</span>
        </p>
      ) : null}
    </div>
  );
}

function Property({ name, value }: { name: string; value: string }): ReactNode {
  return (
    <div>
      <dt>{name}</dt>
      <dd>{value}</dd>
    </div>
  );
}
