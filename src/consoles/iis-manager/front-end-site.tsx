import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { MessageBox } from '#ui';
import { ConfirmationBox } from '../shared/confirmation-box.tsx';
import type { ConsoleProps } from '../shared/console-props.ts';
import { getRejectionMessage } from '../shared/reason-text.ts';
import { TreeListConsole } from '../shared/tree-list-console.tsx';
import { type CommandRunner, useCommands } from '../shared/use-commands.tsx';
import { browseFrontEnd } from './web-sites.ts';

/** IIS Manager on a front-end server. The site is listed as running even if it has stopped responding (J-27). */
export function FrontEndSite({ session, node, world }: ConsoleProps): ReactNode {
  const { t } = useTranslation('consoles-esm');
  const [results, setResults] = useState<ReturnType<typeof browseFrontEnd> | null>(null);
  const commands = useCommands(session, node);
  const [restart, setRestart] = useState<'confirm' | 'done' | null>(null);
  const listProps = useSiteListProps(node, commands, () => setRestart('confirm'));
  const browse = () => setResults(browseFrontEnd(world, node));
  return (
    <TreeListConsole
      {...listProps}
      onPlace={() => setResults(null)}
      rows={[{ id: 'default', icon: 'server' }]}
      columns={[
        { id: 'site', label: t('iis.description'), text: () => t('iis.defaultSite'), width: 140 },
        { id: 'state', label: t('iis.state'), text: () => t('iis.running'), width: 110 },
        { id: 'address', label: t('protocolSheet.address'), text: () => t('binding.all') },
      ]}
      onOpen={browse}
      properties={() => ({ id: 'browse', label: t('iis.browse'), isDefault: true, onAction: browse })}
    >
      {restart === 'confirm' && (
        <ConfirmationBox
          title={t('iis.restartTitle')}
          onClose={() => setRestart(null)}
          onConfirm={() => commands.submit({ type: 'restartIis', node }).ok && setRestart('done')}
        >
          {t('iis.confirmRestart', { node })}
        </ConfirmationBox>
      )}
      {restart === 'done' && (
        <MessageBox kind="info" title={t('iis.restartTitle')} onAnswer={() => setRestart(null)}>
          {t('iis.restarted', { node })}
        </MessageBox>
      )}
      {results === null ? null : (
        <MessageBox
          kind={results.every(({ result }) => result === 'opens') ? 'info' : 'warning'}
          title={t('iis.browse')}
          onAnswer={() => setResults(null)}
        >
          <p>{t(results.length === 0 ? 'iis.noBackEnd' : 'iis.browsed', { node })}</p>
          {results.map(({ evs, result }) => (
            <p key={evs}>{t(`iis.result.${result}`, { evs })}</p>
          ))}
        </MessageBox>
      )}
    </TreeListConsole>
  );
}

/** Returns the tree, labels and Restart IIS command that IIS Manager has on every server. */
export function useSiteListProps(node: string, commands: CommandRunner, onRestart: () => void) {
  const { t } = useTranslation('consoles-esm');
  const reason = getRejectionMessage(commands.query({ type: 'restartIis', node }));
  return {
    treeLabel: t('iis.tree'),
    nodes: [{ id: 'sites', label: t('iis.sites'), icon: 'folder' }],
    openIds: [],
    place: 'sites',
    placeLabel: t('iis.sites'),
    listLabel: t('iis.list', { node }),
    status: t('iis.computer', { node }),
    share: 0.25,
    actions: [
      { id: 'restart', label: t('iis.restart'), isDisabled: reason !== '', reason, onAction: onRestart },
    ],
  } as const;
}
